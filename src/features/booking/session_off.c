#include "features/booking/session_off.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/str.h"
#include "core/content/catalogue/timetable.h"
#include "core/domain/booking_sql.h"
#include "core/domain/public_words.h"
#include "core/domain/session_off.h"
#include "core/i18n/msg/staff.h"
#include "core/i18n/phrase.h"
#include "core/staff/member.h"
#include "core/staff/right.h"
#include "core/store/envelopes/typed.h"
#include "core/store/envelopes/typed_public.h"
#include "features/booking/places.h"
#include "lib/db/rehearsal.h"

/* ---- the ops ---- */

static bool may_call_off(const struct member *member, const struct series *series)
{
    struct right_matter matter = {.is_booking = true,
                                  .is_of_station =
                                      member->station[0] == '\0' ||
                                      catalogue_is_for(series->station, member->station),
                                  .is_confidential = series->is_confidential};
    return member_may(member->role, RIGHT_CALL_OFF, &matter) && member_may_publish(member);
}

bool session_off_may(struct store *store, const struct member *member, const char *session)
{
    struct session_plan plan;
    return session_lookup(store, session, &plan) && may_call_off(member, plan.series);
}

static bool is_content_s(struct store *store, const char *session)
{
    const struct notice *notice =
        catalogue_find_session_notice(store_catalogue_locked(store), session);
    return notice != NULL && !notice->is_sudden;
}

/* The kiosk at which staff have typed the reason shows it at once, so judge and effect read it from
 * the envelope there too. */
static void judge(struct application *a)
{
    struct session_plan plan;
    struct member member;
    char zh[NOTE_MAX + 1], en[OFF_WHY_EN_SIZE];
    const char *by = a->context->member;
    struct session_off_facts facts = {.is_known = session_lookup(a->store, a->body.session, &plan)};
    typed_public_restore(a);
    if (!take_text(a->body.json, "note", zh, sizeof zh) ||
        !take_text(a->body.json, "en", en, sizeof en)) {
        verdict_set(a, VERDICT_REFUSED, REASON_BAD_BODY);
        return;
    }
    if (facts.is_known) {
        facts.is_settled = is_content_s(a->store, a->body.session);
        facts.may = by == NULL || (right_signer(a, &member) && may_call_off(&member, plan.series));
        facts.ends_at = plan.ends_at;
    }
    a->verdict = session_off_judge(&facts, a->kind == OP_SESSION_OFF, a->body.note, a->judged_at);
    if (a->verdict.code == VERDICT_ACCEPTED &&
        (public_words_have_phone(a->body.note) || public_words_have_phone(en))) {
        verdict_set(a, VERDICT_REFUSED, REASON_OFFER_PHONE);
    }
    if (a->verdict.code == VERDICT_ACCEPTED && !is_hub(a->store)) {
        verdict_set(a, VERDICT_PROVISIONAL, REASON_AWAITING_HUB); /* and yet so at this terminal */
    }
}

/* Other content is in force by it. */
static void follow_content(struct store *store)
{
    catalogue_forget(store);
    edition_add(store);
}

/* Whoever said it last is right, also where a terminal without a network is heard late. */
#define UNLESS_LATER                                                                               \
    " ON CONFLICT(session, op) DO UPDATE SET is_off = excluded.is_off, at = excluded.at,"          \
    " ends_at = excluded.ends_at, by = excluded.by, zh = excluded.zh, en = excluded.en"            \
    " WHERE excluded.at >= session_off.at"

static void effect(struct application *a)
{
    struct session_plan plan = {0};
    char en[OFF_WHY_EN_SIZE];
    typed_public_restore(a);
    /* Replayed where content has lost it: then it is for nobody to show. */
    (void)session_lookup(a->store, a->body.session, &plan);
    (void)take_text(a->body.json, "en", en, sizeof en);
    db_run(a->store->db,
           "INSERT INTO session_off(session, op, is_off, at, ends_at, by, zh, en)"
           " VALUES(?1, ?2, ?3, ?4, ?5, ?6, ?7, ?8)" UNLESS_LATER,
           "siiiisss", a->body.session, is_hub(a->store) ? (int64_t)0 : a->n,
           (int64_t)(a->kind == OP_SESSION_OFF), a->judged_at, plan.ends_at, a->body.by,
           a->body.note, en);
    follow_content(a->store);
    due_set_content(a->store);
    feed_mark(a->store, "session_off", a->body.session);
}

void session_off_strike_reason(struct store *store, const char *session)
{
    db_run(store->db,
           "UPDATE session_off SET zh = ?2, en = ?3 WHERE session = ?1 AND op = 0 AND is_off <> 0",
           "sss", session, phrase_get(LANG_ZH, MSG_STAFF_OFF_IS),
           phrase_get(LANG_EN, MSG_STAFF_OFF_IS));
    follow_content(store);
    feed_mark(store, "session_off", session);
}

/* The hub has taken what was said here, which is then what the hub says; or it has not. */
static void follow(struct store *store, int64_t op, const struct verdict *verdict)
{
    if (verdict->code == VERDICT_PROVISIONAL) {
        return;
    }
    if (verdict->code == VERDICT_ACCEPTED) {
        db_run(store->db,
               "INSERT INTO session_off(session, op, is_off, at, ends_at, by, zh, en)"
               " SELECT session, 0, is_off, at, ends_at, by, zh, en FROM session_off"
               " WHERE op = ?1" UNLESS_LATER,
               "i", op);
    }
    db_run(store->db, "DELETE FROM session_off WHERE op = ?1", "i", op);
    if (db_status(store->db) == OK && db_changes(store->db) > 0) {
        follow_content(store);
    }
}

/* ---- erasing a reason, which may name somebody ---- */

static int64_t find_own_row(struct application *a)
{
    return a->n;
}

/* The log keeps a reason only for as long as its session shows it. */
static instant find_reason_end(struct store *store, int64_t op, instant written_at)
{
    struct arena arena = {0};
    const char *words = typed_public_read(store, op, "note", &arena);
    bool is_needed =
        words != NULL &&
        db_int(store->db, 0,
               "SELECT 1 FROM op o WHERE o.n = ?1 AND (o.code = ?3 OR EXISTS (SELECT 1"
               " FROM session_off s WHERE s.session = (o.body ->> 'session') AND s.zh = ?2))",
               "iss", op, words, verdict_code_word(VERDICT_PARKED)) != 0;
    arena_fini(&arena);
    return is_needed ? 0 : written_at;
}

/* ---- replication ---- */

static void put_row(struct store *store, const char *session)
{
    struct buf body = {0};
    struct session_plan plan;
    char scope[48] = "*";
    struct query *query = db_query(
        store->db,
        "SELECT is_off, at, ends_at, by, zh, en FROM session_off WHERE session = ?1 AND op = 0",
        "s", session);
    if (!query_next(query)) {
        return;
    }
    buf_printf(&body, "{\"is_off\":%d", (int)query_int(query, 0));
    put_int(&body, "at", query_int(query, 1));
    put_int(&body, "ends_at", query_int(query, 2));
    put_text(&body, "by", query_text(query, 3));
    put_text(&body, "zh", query_text(query, 4));
    put_text(&body, "en", query_text(query, 5));
    buf_putc(&body, '}');
    query_end(query);
    if (session_lookup(store, session, &plan) && plan.series->station[0] != '\0') {
        (void)snprintf(scope, sizeof scope, "station:%s", plan.series->station);
    }
    feed_put(store, "session_off", session, scope, body.data);
    buf_fini(&body);
}

static void merge_row(struct store *store, const char *key, const char *text,
                      const struct json_t *body)
{
    (void)text;
    db_run(store->db, "DELETE FROM session_off WHERE session = ?1 AND op = 0", "s", key);
    if (body != NULL) {
        db_run(store->db,
               "INSERT INTO session_off(session, op, is_off, at, ends_at, by, zh, en)"
               " VALUES(?1, 0, ?2, ?3, ?4, ?5, ?6, ?7)",
               "siiisss", key, (int64_t)(row_int(body, "is_off") != 0), row_int(body, "at"),
               row_int(body, "ends_at"), row_text(body, "by"), row_text(body, "zh"),
               row_text(body, "en"));
    }
    follow_content(store);
}

static void drop_rows(struct store *store, const char *own)
{
    (void)own;
    db_run(store->db,
           "DELETE FROM session_off WHERE op = 0"
           " AND session NOT IN (SELECT key FROM stage WHERE tbl = 'session_off')",
           "");
    if (db_status(store->db) == OK && db_changes(store->db) > 0) {
        follow_content(store);
    }
}

static bool is_over(struct store *store, const char *session, instant before)
{
    return db_int(store->db, 0, "SELECT 1 FROM session_off WHERE session = ?1 AND ends_at < ?2",
                  "si", session, before) != 0;
}

static void forget(struct store *store, instant before)
{
    db_run(store->db, "DELETE FROM session_off WHERE ends_at < ?1", "i", before);
}

/* ---- what may have to be called off ---- */

struct guests {
    const char *session;
    int32_t seats, seats_phoned;
    instant until; /* the end of the last booking with a place, or 0 */
    const struct guests *next;
};

struct list {
    struct store *store;
    const struct catalogue *catalogue;
    struct session_range range;
    struct coming_session *out;
    size_t n, room;
    const struct guests *guests; /* of the sessions that are being added */
    struct arena *arena;
};

static struct query *select_guests(struct store *store, const char *first, const char *last)
{
    return db_query(store->db,
                    "SELECT b.session, sum(b.seats),"
                    " sum(CASE WHEN e.contact IS NOT NULL THEN b.seats ELSE 0 END),"
                    " max(CASE WHEN " BOOKING_HAS_PLACE " THEN b.ends_at ELSE 0 END)"
                    " FROM booking b LEFT JOIN envelope e ON e.op = b.op"
                    " WHERE b.session >= ?1 AND b.session <= ?2"
                    " AND (" BOOKING_IS_CURRENT " OR " BOOKING_WAS_CALLED_OFF
                    ") GROUP BY b.session",
                    "ss", first, last);
}

/* Adds the guests of the sessions from one id to another. */
static void read_guests(struct list *list, const char *first, const char *last)
{
    struct query *query = select_guests(list->store, first, last);
    while (query_next(query)) {
        struct guests *one = arena_alloc(list->arena, sizeof *one);
        *one = (struct guests){arena_strdup(list->arena, query_text(query, 0)),
                               (int32_t)query_int(query, 1), (int32_t)query_int(query, 2),
                               query_int(query, 3), list->guests};
        list->guests = one;
    }
}

static void count_guests(const struct list *list, struct coming_session *session)
{
    for (const struct guests *one = list->guests; one != NULL; one = one->next) {
        if (str_equal(one->session, session->id)) {
            session->seats = one->seats;
            session->seats_phoned = one->seats_phoned;
        }
    }
}

int32_t session_off_count_displaced(struct store *store, const struct session_plan *plan)
{
    return (int32_t)db_int(
        store->db, 0,
        "SELECT count(*) FROM booking b WHERE ends_at > ?1 AND starts_at < ?2 AND programme = ?3"
        " AND " BOOKING_IS_CURRENT,
        "iis", plan->starts_at, plan->ends_at, plan->room);
}

/* A room's booking is listed under its first slot until its last one ends. */
static bool is_still_used(const struct list *list, const char *slot)
{
    for (const struct guests *one = list->guests; one != NULL; one = one->next) {
        if (str_equal(one->session, slot)) {
            return one->until > list->range.from;
        }
    }
    return false;
}

static void add(struct list *list, const struct series *series, const struct session_ref *ref)
{
    struct session_plan plan;
    struct coming_session session = {.is_partial = !is_hub(list->store), .zh = "", .en = ""};
    if (!catalogue_plan_session(list->catalogue, series, ref, &plan) ||
        day_of_instant(plan.starts_at) >= list->range.until) {
        return;
    }
    session_id_make(series->id, ref->day, ref->start_s, session.id);
    if (plan.ends_at <= list->range.from && !(series->is_room && is_still_used(list, session.id))) {
        return;
    }
    const struct notice *notice = plan.notice;
    str_copy(session.programme, sizeof session.programme, series->id);
    session.starts_at = plan.starts_at;
    session.ends_at = plan.ends_at;
    session.is_withdrawn = plan.is_withdrawn;
    session.is_off = notice != NULL && notice->is_sudden;
    session.needs_room = plan.room[0] != '\0';
    if (session.is_off && session.needs_room) {
        session.displaced = session_off_count_displaced(list->store, &plan);
    }
    if (notice != NULL) {
        session.zh = notice->title.zh;
        session.en = notice->title.en;
    }
    /* A session that was moved keeps the date in its id. */
    if (ref->day < day_of_instant(list->range.from) - 1 || ref->day >= list->range.until) {
        read_guests(list, session.id, session.id);
    }
    count_guests(list, &session);
    if (!series->is_room || session.seats > 0 || session.is_off) {
        if (list->n == list->room) {
            list->room *= 2;
            list->out = memcpy(arena_array(list->arena, list->room, sizeof session), list->out,
                               list->n * sizeof session);
        }
        list->out[list->n++] = session;
    }
}

/* A room's slot is listed only if it is booked or called off, and on most days none is. */
static bool may_list_slots(const struct list *list, const struct series *room, day_number day)
{
    char first[CONTENT_ID_SIZE];
    session_id_make(room->id, day, -1, first);
    for (size_t i = 0; i < list->catalogue->notices_len; i++) {
        const struct notice *notice = &list->catalogue->notices[i];
        for (size_t k = 0; k < notice->sessions_len; k++) {
            if (str_starts(notice->sessions[k], first)) {
                return true;
            }
        }
    }
    const struct guests *one = list->guests;
    while (one != NULL && !str_starts(one->session, first)) {
        one = one->next;
    }
    return one != NULL;
}

/* Returns false for a programme that the list leaves out. */
static bool begin_series(struct list *list, const char *station, const struct series *series)
{
    char first[CONTENT_ID_SIZE], last[CONTENT_ID_SIZE];
    if ((station[0] != '\0' && !catalogue_is_for(series->station, station)) ||
        (list->range.programme != NULL && !str_equal(list->range.programme, series->id))) {
        return false;
    }
    session_id_make(series->id, day_of_instant(list->range.from) - 1, -1, first);
    session_id_make(series->id, list->range.until, -1, last);
    list->guests = NULL;
    read_guests(list, first, last);
    return true;
}

static void add_series(struct list *list, const struct series *series)
{
    for (day_number day = day_of_instant(list->range.from) - 1; day < list->range.until; day++) {
        struct session_walk walk = timetable_walk(list->catalogue, series, day, day);
        bool is_listed = !series->is_room || may_list_slots(list, series, day);
        while (is_listed && timetable_next(&walk)) {
            add(list, series, &walk.ref);
        }
    }
}

static int by_start(const void *a, const void *b)
{
    const struct coming_session *x = a, *y = b;
    return x->starts_at != y->starts_at ? (x->starts_at < y->starts_at ? -1 : 1)
                                        : strcmp(x->id, y->id);
}

static struct list list_range(struct store *store, const char *station, struct session_range range,
                              struct arena *arena)
{
    enum { FIRST_ROOM = 64 };
    const struct catalogue *catalogue = store_catalogue(store);
    struct list list = {.store = store,
                        .catalogue = catalogue,
                        .range = range,
                        .out = arena_array(arena, FIRST_ROOM, sizeof *list.out),
                        .room = FIRST_ROOM,
                        .arena = arena};
    size_t n = 0;
    while (timetable_programme_at(catalogue, n) != NULL) {
        n++;
    }
    for (struct rehearsal r = db_rehearse(store->db, n); rehearsal_next(&r);) {
        (void)begin_series(&list, station, timetable_programme_at(catalogue, r.i));
    }
    for (size_t i = 0; i < n; i++) {
        const struct series *series = timetable_programme_at(catalogue, i);
        if (begin_series(&list, station, series)) {
            add_series(&list, series);
        }
    }
    return list;
}

static size_t end_list(struct list *list, struct coming_session **out)
{
    qsort(list->out, list->n, sizeof *list->out, by_start);
    *out = list->out;
    return list->n;
}

size_t session_off_between(struct store *store, const char *station, struct session_range range,
                           struct arena *arena, struct coming_session **out)
{
    struct list list = list_range(store, station, range, arena);
    return end_list(&list, out);
}

static struct session_range week_from(instant now)
{
    return (struct session_range){.from = now, .until = day_of_instant(now) + OFF_DAYS};
}

size_t session_off_coming(struct store *store, const char *station, instant now,
                          struct arena *arena, struct coming_session **out)
{
    return session_off_between(store, station, week_from(now), arena, out);
}

size_t session_off_with_later(struct store *store, const char *station, instant now,
                              struct arena *arena, struct coming_session **out)
{
    struct list list = list_range(store, station, week_from(now), arena);
    instant later = instant_of_day(list.range.until, 0);
    struct buf ids = {0};
    /* The || keeps SQLite from reading all bookings in the order of their sessions. */
    struct query *query =
        db_query(store->db,
                 "SELECT session || '' FROM booking b WHERE ends_at > ?1"
                 " AND " BOOKING_IS_OPEN
                 " UNION SELECT session FROM session_off WHERE is_off <> 0 AND ends_at > ?1",
                 "i", later);
    while (query_next(query)) {
        buf_append(&ids, query_text(query, 0), strlen(query_text(query, 0)) + 1);
    }
    list.range.until = INT32_MAX;
    for (size_t at = 0; at < ids.len; at += strlen(ids.data + at) + 1) {
        struct session_ref ref;
        struct session_plan plan;
        if (session_id_parse(ids.data + at, &ref) &&
            catalogue_find_session(list.catalogue, ids.data + at, &plan) &&
            plan.starts_at >= later &&
            (station[0] == '\0' || catalogue_is_for(plan.series->station, station))) {
            list.guests = NULL;
            read_guests(&list, ids.data + at, ids.data + at);
            add(&list, plan.series, &ref);
        }
    }
    buf_fini(&ids);
    return end_list(&list, out);
}

/* ---- the mechanism ---- */

static const struct op_row ops[] = {
    {OP_SESSION_OFF, BY_STAFF, "session by", judge, effect},
    {OP_SESSION_ON, BY_STAFF, "session by", judge, effect},
    {0},
};
static const struct typed_row typed[] = {
    {OP_SESSION_OFF, "note", .is_public = true, .record = find_own_row,
     .kept_until = find_reason_end},
    {0},
};
static const struct replica_row rows[] = {
    {"session_off", PHASE_CONTENT, put_row, merge_row, drop_rows, is_over, forget},
    {0},
};
static const struct derived_row derived[] = {
    {"session_off", "session, op, is_off, at, ends_at, by, zh, en"},
    {0},
};
const struct mechanism mechanism_session_off = {
    .ops = ops, .rows = rows, .derived = derived, .typed = typed, .follow = follow};
