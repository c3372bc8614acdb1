#include "features/booking/promise.h"

#include <string.h>

#include "base/buf.h"
#include "base/scope.h"
#include "base/str.h"
#include "core/content/catalogue/timetable.h"
#include "core/domain/booking_sql.h"
#include "core/domain/terms.h"
#include "core/domain/turn.h"
#include "features/booking/by_phone.h"
#include "features/booking/new_turns.h"
#include "features/booking/places.h"
#include "lib/db/columns.h"

/* ---- reading ---- */

#define PROMISE_COLUMNS(FIRST, NEXT)                                                               \
    FIRST(PROMISE_COLUMN_TICKET, "b.ticket")                                                       \
    NEXT(PROMISE_COLUMN_PROGRAMME, "b.programme")                                                  \
    NEXT(PROMISE_COLUMN_SESSION, "b.session")                                                      \
    NEXT(PROMISE_COLUMN_PLACE, "coalesce(p.place, '')")                                            \
    NEXT(PROMISE_COLUMN_STARTS_AT, "b.starts_at")                                                  \
    NEXT(PROMISE_COLUMN_ENDS_AT, "b.ends_at")                                                      \
    NEXT(PROMISE_COLUMN_SEATS, "b.seats")                                                          \
    NEXT(PROMISE_COLUMN_TURN_S, "b.turn_s")                                                        \
    NEXT(PROMISE_COLUMN_FURTHER_SLOTS, "(SELECT count(*) FROM booking_slot x WHERE x.op = b.op)")  \
    NEXT(PROMISE_COLUMN_CAPACITY, "coalesce(s.capacity, 0)")                                       \
    NEXT(PROMISE_COLUMN_HUB_LEFT, "coalesce(h.granted - h.returned - h.drawn, 0)")                 \
    NEXT(PROMISE_COLUMN_IS_OFF, "CASE WHEN " BOOKING_IS_OFF " THEN 1 ELSE 0 END")                  \
    NEXT(PROMISE_COLUMN_STATE,                                                                     \
         "CASE WHEN b.state <> 'cancelled' THEN b.state WHEN " BOOKING_HAS_WAITED                  \
         "  THEN 'waiting' ELSE 'booked' END")                                                     \
    NEXT(PROMISE_COLUMN_IS_BY_PHONE,                                                               \
         "CASE WHEN s.waiting_parties > 0 AND " BY_PHONE_SQL " THEN 1 ELSE 0 END")
enum { COLUMNS_NUMBERED(PROMISE_COLUMNS) };
#define SELECT_PROMISES "SELECT " COLUMNS_SQL(PROMISE_COLUMNS)

static struct promise read_promise(struct query *query, struct arena *arena)
{
    struct promise promise = {
        .ticket = arena_strdup(arena, query_text(query, PROMISE_COLUMN_TICKET)),
        .programme = arena_strdup(arena, query_text(query, PROMISE_COLUMN_PROGRAMME)),
        .session = arena_strdup(arena, query_text(query, PROMISE_COLUMN_SESSION)),
        .place = arena_strdup(arena, query_text(query, PROMISE_COLUMN_PLACE)),
        .starts_at = query_int(query, PROMISE_COLUMN_STARTS_AT),
        .ends_at = query_int(query, PROMISE_COLUMN_ENDS_AT),
        .seats = (int32_t)query_int(query, PROMISE_COLUMN_SEATS),
        .turn_s = (int32_t)query_int(query, PROMISE_COLUMN_TURN_S),
        .slots = 1 + (int32_t)query_int(query, PROMISE_COLUMN_FURTHER_SLOTS),
        .capacity = (int32_t)query_int(query, PROMISE_COLUMN_CAPACITY),
        .hub_left = (int32_t)query_int(query, PROMISE_COLUMN_HUB_LEFT),
        .is_off = query_int(query, PROMISE_COLUMN_IS_OFF) != 0,
        .is_by_phone = query_int(query, PROMISE_COLUMN_IS_BY_PHONE) != 0};
    promise.state =
        (enum booking_state)booking_state_parse(query_text(query, PROMISE_COLUMN_STATE));
    return promise;
}

static int32_t find_phone_share(const struct series *series)
{
    struct booking_facts facts = {};
    booking_facts_of_phone(&series->bookable, 0, &facts);
    return facts.phone_share;
}

static void read_series(struct store *store, struct promise *all, size_t n, struct arena *arena)
{
    const struct catalogue *catalogue = store_catalogue_locked(store);
    for (size_t i = 0; i < n; i++) {
        if (i > 0 && str_equal(all[i].session, all[i - 1].session)) {
            all[i].cost = all[i - 1].cost;
            all[i].has_turns = all[i - 1].has_turns;
            all[i].phone_share = all[i - 1].phone_share;
            continue;
        }
        const struct series *series = catalogue != nullptr
                                          ? timetable_series_of(catalogue, nullptr, all[i].session)
                                          : nullptr;
        all[i].has_turns = series != nullptr && series->bookable.turn_s > 0;
        all[i].phone_share = series != nullptr ? find_phone_share(series) : 0;
        all[i].cost =
            series != nullptr ? arena_strdup(arena, text_in(series->facts.cost, LANG_ZH)) : "";
    }
}

/* Reads the sessions that staff have called off. They come from the table, because the catalogue
 * knows no call-off of a session that is out of the timetable for now. */
static void read_offs(struct store *store, struct promises *promises, struct arena *arena)
{
    SCOPED_BUF offs = {};
    struct query *query = db_query(
        store->db, "SELECT session FROM session_off WHERE op = 0 AND is_off <> 0 ORDER BY session",
        "");
    while (query_next(query)) {
        const struct session_off off = {.session = arena_strdup(arena, query_text(query, 0)),
                                        .why = {"", ""}};
        buf_append(&offs, &off, sizeof off);
    }
    promises->offs_n = offs.len / sizeof *promises->offs;
    promises->offs =
        offs.len > 0 ? memcpy(arena_alloc(arena, offs.len), offs.data, offs.len) : nullptr;
}

struct promises promise_read(struct store *store, instant now, struct arena *arena)
{
    size_t max =
        (size_t)db_int(store->db, 0, "SELECT count(*) FROM booking WHERE ends_at > ?1", "i", now);
    struct promise *all = arena_array(arena, max, sizeof *all);
    struct promises promises = {.all = all};
    /* The || in the ORDER BY keeps SQLite from using the index on sessions, by which it would read
     * all bookings, past ones too. */
    struct query *query = db_query(
        store->db,
        SELECT_PROMISES " FROM booking b LEFT JOIN session s ON s.id = b.session"
                        " LEFT JOIN op o ON s.waiting_parties > 0 AND o.n = b.op"
                        " LEFT JOIN session_place p ON p.session = b.session"
                        " LEFT JOIN pool h ON h.session = b.session AND h.owner = 'hub'"
                        " WHERE b.ends_at > ?1 AND (" BOOKING_IS_CURRENT
                        "  OR " BOOKING_WAS_CALLED_OFF " AND NOT EXISTS (SELECT 1 FROM staff_item i"
                        "   WHERE i.kind = '" ITEM_GIVEN_AWAY "' AND i.ref = b.ticket))"
                        " ORDER BY b.session || '', b.op",
        "i", now);
    while (promises.n < max && query_next(query)) {
        all[promises.n++] = read_promise(query, arena);
    }
    query_end(query);
    read_series(store, all, promises.n, arena);
    read_offs(store, &promises, arena);
    return promises;
}

/* ---- one booking ---- */

/* Fits a room's booking into the room's new slots. A party keeps its hours if the slots still add
 * up to them. Otherwise it gets the whole slots that lie within them, or the first slot. A waiting
 * party waits for one slot. */
static void fit_into_room(const struct promise *promise, const struct catalogue *catalogue,
                          instant now, struct promise_fate *fate)
{
    if (fate->starts_at != promise->starts_at) {
        fate->is_off = fate->is_off || promise->slots > 1;
    } else if (promise->state != BOOKING_WAITING) {
        /* A party that is in the room already keeps it for as long as it can. A booking that was
         * called off returns only if all its hours are available, and not merely because the closed
         * ones have passed. */
        bool is_in_room = !promise->is_off && promise->starts_at <= now;
        struct slot_fit fit =
            slots_fit(catalogue, promise->session, promise->ends_at, is_in_room ? now : 0);
        fate->is_off = !fit.is_open && (!is_in_room || fit.ends_at <= now);
        fate->ends_at = fit.ends_at;
        fate->slots = fit.is_open ? fit.n : fit.n - 1;
    }
}

/* Returns whether the session has moved to another venue than the booking has. An activity whose
 * venue was only filled in or cleared has not moved. */
static bool is_relocated(const struct promise *promise, const struct session_plan *plan)
{
    const char *place = text_in(plan->where, LANG_ZH);
    return place[0] != '\0' && (promise->place[0] != '\0' || plan->is_elsewhere) &&
           !str_equal(promise->place, place);
}

/* Decides what becomes of one booking. `plan` is NULL if its session no longer exists. */
static struct promise_fate decide_one(const struct promise *promise,
                                      const struct catalogue *catalogue,
                                      const struct session_plan *plan, instant now)
{
    struct promise_fate fate = {.is_off = true};
    const struct series *series = timetable_find_programme(catalogue, promise->programme);
    bool has_come = promise->state == BOOKING_CHECKED_IN;
    /* A child who is signed in must stay on that day's list until somebody collects it. */
    bool is_in_care = has_come && (series == nullptr || series->is_collected);
    if (plan != nullptr) {
        fate = (struct promise_fate){
            .is_off = plan->is_withdrawn || (is_in_care && day_of_instant(plan->starts_at) !=
                                                               day_of_instant(promise->starts_at)),
            .starts_at = plan->starts_at,
            .ends_at = plan->ends_at,
            .slots = 1,
            .capacity = plan->series->bookable.capacity,
            .phone_share = find_phone_share(plan->series),
            .has_turns = plan->series->bookable.turn_s > 0 && (!has_come || promise->has_turns),
            .loses_turn = promise->turn_s >= plan->ends_at - plan->starts_at,
            .is_repriced = !promise->is_off &&
                           !str_equal(promise->cost, text_in(plan->series->facts.cost, LANG_ZH)),
            .is_relocated = is_relocated(promise, plan)};
        if (plan->series->is_room) {
            fit_into_room(promise, catalogue, now, &fate);
        }
    }
    fate.is_cut_short =
        fate.is_off && has_come && (is_in_care || promise->is_off || promise->starts_at <= now);
    return fate;
}

/* ---- bookings that compete for places ---- */

static bool is_returning(const struct promise *promise, const struct promise_fate *fate)
{
    return promise->is_off && !fate->is_off && promise->state == BOOKING_BOOKED;
}

/* Returns the places that other parties hold in the room during the hours of booking `own`. Of the
 * called-off bookings that return, only those before the index `returned` count. */
static int32_t count_taken(const struct promises *promises, const struct promise_fate *fates,
                           size_t own, size_t returned)
{
    int32_t seats = 0;
    for (size_t i = 0; i < promises->n; i++) {
        const struct promise *other = &promises->all[i];
        if (i != own && !fates[i].is_off && fates[i].starts_at < fates[own].ends_at &&
            fates[own].starts_at < fates[i].ends_at && other->state != BOOKING_WAITING &&
            (i < returned || !is_returning(other, &fates[i])) &&
            str_equal(other->programme, promises->all[own].programme)) {
            seats += other->seats;
        }
    }
    return seats;
}

static bool is_of_room(const struct promise *promise)
{
    struct session_ref ref;
    return session_id_parse(promise->session, &ref) && ref.start_s >= 0;
}

static void mark_given_away(const struct promises *promises, struct promise_fate *fates)
{
    for (size_t i = 0; i < promises->n; i++) {
        const struct promise *promise = &promises->all[i];
        if (is_returning(promise, &fates[i]) && is_of_room(promise) &&
            count_taken(promises, fates, i, i) + promise->seats > fates[i].capacity) {
            fates[i].is_off = fates[i].is_given_away = true;
        }
    }
}

/* Returns the places that bookings made on phones will hold in the session after the change. */
static int32_t count_phone_seats(const struct promises *promises, const struct promise_fate *fates,
                                 const char *session)
{
    int32_t seats = 0;
    for (size_t i = 0; i < promises->n; i++) {
        const struct promise *one = &promises->all[i];
        if (one->is_by_phone && one->state != BOOKING_WAITING && !fates[i].is_off &&
            str_equal(one->session, session)) {
            seats += one->seats;
        }
    }
    return seats;
}

/* Marks the waiting parties that would get a place. The hub promotes them by an op of its own, as
 * soon as it has applied the new content. An activity's waiting list moves only if the session's
 * places or hours have changed. */
static void mark_promoted(const struct promises *promises, struct promise_fate *fates, instant now)
{
    const char *session = "";
    struct booking_facts room = {};
    for (size_t i = 0; i < promises->n; i++) {
        const struct promise *promise = &promises->all[i];
        if (promise->state != BOOKING_WAITING || promise->is_off || fates[i].is_off) {
            continue;
        }
        if (!str_equal(session, promise->session)) {
            int32_t capacity = promise->starts_at > now ? fates[i].capacity : promise->capacity;
            session = promise->session;
            bool has_changed =
                capacity != promise->capacity || fates[i].starts_at != promise->starts_at ||
                fates[i].ends_at != promise->ends_at ||
                (promise->starts_at > now && fates[i].phone_share != promise->phone_share);
            if (is_of_room(promise)) {
                room.pool_left = capacity - count_taken(promises, fates, i, promises->n);
            } else if (has_changed) {
                room.pool_left = promise->hub_left + capacity - promise->capacity;
            } else {
                room.pool_left = 0;
            }
            room.phone_left = fates[i].phone_share - count_phone_seats(promises, fates, session);
        }
        room.is_by_phone = promise->is_by_phone;
        fates[i].is_promoted = booking_fit(&room, promise->seats);
        room.pool_left -= fates[i].is_promoted ? promise->seats : 0;
        room.phone_left -= fates[i].is_promoted && promise->is_by_phone ? promise->seats : 0;
    }
}

const struct promise_fate *promise_decide(const struct promises *promises,
                                          const struct catalogue *catalogue, instant now,
                                          struct arena *arena)
{
    struct promise_fate *fates = arena_array(arena, promises->n, sizeof *fates);
    struct session_plan plan;
    bool exists = false;
    for (size_t i = 0; i < promises->n; i++) {
        const struct promise *promise = &promises->all[i];
        if (i == 0 || !str_equal(promise->session, promises->all[i - 1].session)) {
            exists = catalogue_find_session(catalogue, promise->session, &plan);
        }
        fates[i] = decide_one(promise, catalogue, exists ? &plan : nullptr, now);
    }
    mark_given_away(promises, fates);
    mark_promoted(promises, fates, now);
    const struct new_turn *turns = new_turns_decide(promises, fates, catalogue, now, arena);
    for (size_t i = 0; i < promises->n; i++) {
        if (turns[i].turn_s != TURN_NONE) {
            fates[i].turn_s = turns[i].turn_s;
        } else {
            fates[i].turn_s = fates[i].loses_turn ? TURN_NONE : promises->all[i].turn_s;
        }
        /* `loses_turn` is also set for a booking that gets its first time slot, because that
         * changes the holder's time too. */
        fates[i].loses_turn |= turns[i].turn_s != TURN_NONE;
    }
    return fates;
}

static struct ticket_terms make_terms(const struct promise *promise, instant starts_at,
                                      instant ends_at, int32_t turn_s, bool has_turns)
{
    bool is_waiting = promise->state == BOOKING_WAITING, has_turn = turn_s >= 0 && !is_waiting;
    instant comes_at = starts_at;
    if (has_turn) {
        comes_at = starts_at + turn_s;
    } else if (has_turns) {
        comes_at = 0;
    }
    return (struct ticket_terms){.state = is_waiting ? TERMS_WAITING : TERMS_PLACE,
                                 .starts_at = starts_at,
                                 .ends_at = ends_at,
                                 .comes_at = comes_at,
                                 .has_turns = has_turn || has_turns};
}

enum promise_news promise_find_news(const struct promise *promise, const struct promise_fate *fate)
{
    if (promise->is_off) {
        return fate->is_off ? PROMISE_KEPT : PROMISE_RESTORED;
    }
    if (fate->is_off) {
        return PROMISE_CALLED_OFF;
    }
    struct ticket_terms was = make_terms(promise, promise->starts_at, promise->ends_at,
                                         promise->turn_s, promise->has_turns);
    struct ticket_terms is =
        make_terms(promise, fate->starts_at, fate->ends_at, fate->turn_s, fate->has_turns);
    bool is_moved = terms_find_news(&was, &is) != 0;
    if (fate->is_promoted) {
        return PROMISE_PROMOTED;
    }
    if (is_moved) {
        return PROMISE_MOVED;
    }
    return fate->is_relocated ? PROMISE_RELOCATED : PROMISE_KEPT;
}
