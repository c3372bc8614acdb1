#include "features/booking/guest.h"

#include <assert.h>
#include <stdlib.h>
#include <string.h>

#include "base/str.h"
#include "core/content/catalogue/own_time.h"
#include "core/content/catalogue/working_time.h"
#include "core/domain/booking_sql.h"
#include "core/domain/booking_status.h"
#include "core/domain/calendar.h"
#include "core/domain/request_sql.h"
#include "core/staff/member.h"
#include "core/staff/right.h"
#include "core/store/internal.h"
#include "core/store/records/heard.h"
#include "core/store/records/query.h"
#include "core/store/records/retired.h"
#include "features/booking/absence_hold.h"
#include "features/booking/free_places.h"
#include "features/booking/places.h"
#include "lib/db/rehearsal.h"

/* A request may have a spoken note in its envelope, so not as many are held in memory. */
enum { REQUESTS_MAX = 400, REQUEST_KEPT_S = 30 * DAY_S };

#define BOOKING_COLUMNS                                                                            \
    "SELECT 0, b.ticket, b.programme, " BOOKING_SHOWN_WORD                                         \
    ", b.starts_at, b.ends_at, b.seats, e.box, b.session,"                                         \
    " b.turn_s, b.guests, b.purpose, " BOOKING_PEOPLE                                              \
    " FROM booking b LEFT JOIN envelope e ON e.op = b.op"
#define REQUEST_COLUMNS                                                                            \
    "SELECT 1, r.ticket, r.kind, r.state, r.filed_at, 0, 0, e.box, '', -1, 0, '', 0"               \
    " FROM request r LEFT JOIN envelope e ON e.op = r.op LEFT JOIN kiosk k ON k.id = r.kiosk"

static bool is_unsent_walk_in(struct store *store, const struct guest_row *row)
{
    return booking_status_of(row->state) == BOOKING_STATUS_PROVISIONAL &&
           db_int(
               store->db, 0,
               "SELECT 1 FROM op WHERE acked = 0 AND ticket = ?1 AND body ->> 'there' IS NOT NULL",
               "s", row->ticket) != 0;
}

/* What was done at this terminal is so for who stands at it. */
static void tell_done_here(struct store *store, struct guest_row *row)
{
    char kind[OP_KIND_SIZE];
    query_pending_move(store, row->ticket, kind);
    if (str_equal(kind, op_kind_word(OP_CHECK_IN)) ||
        (kind[0] == '\0' && is_unsent_walk_in(store, row))) {
        str_copy(row->state, sizeof row->state, booking_state_word(BOOKING_CHECKED_IN));
    } else if (str_equal(kind, op_kind_word(OP_CHECK_IN_UNDO)) ||
               (str_equal(kind, op_kind_word(OP_ACCEPT)) &&
                booking_status_of(row->state) == BOOKING_STATUS_OFFERED)) {
        str_copy(row->state, sizeof row->state, booking_state_word(BOOKING_BOOKED));
    } else if (str_equal(kind, op_kind_word(OP_CANCEL))) {
        str_copy(row->state, sizeof row->state, booking_state_word(BOOKING_CANCELLED));
    }
}

static void read_guest(struct store *store, struct query *query, struct arena *arena,
                       struct guest_row *row)
{
    *row = (struct guest_row){.is_request = query_int(query, 0) != 0,
                              .starts_at = query_int(query, 4),
                              .ends_at = query_int(query, 5),
                              .seats = (int32_t)query_int(query, 6),
                              .people = (int32_t)query_int(query, 12),
                              .guests = (int32_t)query_int(query, 10)};
    row->turn_at = query_int(query, 9) >= 0 ? row->starts_at + query_int(query, 9) : 0;
    struct booked_time booked = {query_text(query, 8), row->starts_at, row->ends_at, row->turn_at,
                                 row->seats};
    row->comes_at = own_time_find(store_catalogue_locked(store), booked).comes_at;
    str_copy(row->purpose, sizeof row->purpose, query_text(query, 11));
    str_copy(row->ticket, sizeof row->ticket, query_text(query, 1));
    str_copy(row->programme, sizeof row->programme, query_text(query, 2));
    str_copy(row->state, sizeof row->state, query_text(query, 3));
    const void *box = query_blob(query, 7, &row->box_len);
    if (row->box_len > 0) {
        unsigned char *copy = arena_alloc(arena, row->box_len);
        memcpy(copy, box, row->box_len);
        row->box = copy;
    }
    enum booking_status status = booking_status_of(row->state);
    instant now = store->env->wall(store->env->ctx);
    row->has_room = (status == BOOKING_STATUS_MISSED ||
                     (status == BOOKING_STATUS_WAITING && row->starts_at <= now)) &&
                    pool_balance(store, query_text(query, 8), "hub", 0) +
                            free_places_count_empty(store, query_text(query, 8), now) >=
                        row->seats;
    row->may_have_scanned = status == BOOKING_STATUS_MISSED && is_hub(store) &&
                            absence_is_held(store, row->ticket, query_text(query, 8), now);
    if (!is_hub(store)) {
        tell_done_here(store, row);
    }
}

/* Of a query by the columns above; ends it. */
static size_t read_guests(struct store *store, struct query *query, const char *station,
                          struct arena *arena, struct guest_row *out, size_t max)
{
    size_t n = 0;
    while (n < max && query_next(query)) {
        read_guest(store, query, arena, &out[n]);
        n +=
            out[n].is_request || (member_expects(store, out[n].ticket, out[n].programme, station) &&
                                  !booking_is_cancelled(booking_status_of(out[n].state)));
    }
    query_end(query);
    return n;
}

size_t guest_room(struct store *store, instant now)
{
    return REQUESTS_MAX + 1 +
           (size_t)db_int(store->db, 0,
                          "SELECT (SELECT count(*) FROM booking WHERE ends_at > ?1)"
                          " + (SELECT count(*) FROM request r WHERE " REQUEST_IS_AWAITED ")"
                          " + (SELECT count(*) FROM request WHERE closed_at > ?2)",
                          "ii", now - DAY_S, now - REQUEST_KEPT_S);
}

size_t guest_today(struct store *store, const char *station, instant now, struct arena *arena,
                   struct guest_row *out, size_t max)
{
    instant midnight = instant_of_day(day_of_instant(now), 0);
    return read_guests(store,
                       db_query(store->db,
                                BOOKING_COLUMNS
                                " WHERE b.starts_at < ?2 AND b.ends_at > ?1 AND " BOOKING_IS_LISTED
                                " ORDER BY " BOOKING_OWN_TIME ", b.op",
                                "ii", midnight, midnight + DAY_S),
                       station, arena, out, max);
}

size_t guest_others(struct store *store, const char *station, instant now, struct arena *arena,
                    struct guest_row *out, size_t max)
{
    instant tomorrow = instant_of_day(day_of_instant(now) + 1, 0);
    assert(max > REQUESTS_MAX);
    size_t n =
        read_guests(store,
                    db_query(store->db,
                             BOOKING_COLUMNS " WHERE b.ends_at > ?1 AND b.starts_at >= ?1"
                                             " AND " BOOKING_IS_OPEN " ORDER BY b.ends_at, b.op",
                             "i", tomorrow),
                    station, arena, out, max - REQUESTS_MAX);
    n += read_guests(store,
                     db_query(store->db,
                              REQUEST_COLUMNS
                              " WHERE " REQUEST_IS_AWAITED
                              " AND (?1 = '' OR k.station = ?1) ORDER BY r.due_at, r.op",
                              "s", station),
                     station, arena, out + n, max - n);
    return n + read_guests(store,
                           db_query(store->db,
                                    REQUEST_COLUMNS " WHERE r.closed_at > ?1 AND r.state = 'done'"
                                                    " AND (?2 = '' OR k.station = ?2)"
                                                    " ORDER BY r.closed_at DESC, r.op DESC",
                                    "is", now - REQUEST_KEPT_S, station),
                           station, arena, out + n, max - n);
}

bool guest_find(struct store *store, const char *ticket, struct arena *arena, struct guest_row *out)
{
    struct query *query = db_query(store->db,
                                   BOOKING_COLUMNS " WHERE b.ticket = ?1 UNION ALL " REQUEST_COLUMNS
                                                   " WHERE r.ticket = ?1",
                                   "s", ticket);
    bool is_there = query_next(query);
    if (is_there) {
        read_guest(store, query, arena, out);
        query_end(query);
    }
    return is_there;
}

/* ---- whom to tell ---- */

enum {
    TICKET = HEARD_COLUMNS_N,
    PROGRAMME,
    SESSION,
    STATION,
    CONTACT,
    IS_RELAYED,
    OP,
    SLIP,
    IS_SHARER,
    STARTS_AT,
    SEATS,
    IS_OFFERED,
    ANSWER_BY,
};

/* Every staff page runs this, so other stations' requests are left out before the further joins,
 * and subqueries run only for the rows that need them. A refused booking has only its op.
 * Unless `caller` is "", only the closed requests whose news that member is to tell are selected.
 */
static struct query *query_listed(struct store *store, const char *station, const char *caller,
                                  instant now)
{
    return db_query(
        store->db,
        "SELECT " HEARD_COLUMNS ", h.ticket, coalesce(r.kind, b.programme),"
        " CASE WHEN t.kind = 'booking' THEN"
        "  coalesce(b.session, (SELECT o.body ->> 'session' FROM op o WHERE o.n = t.op)) END,"
        " k.station, e.contact, CASE WHEN h.is_relayed <> 0 AND e.box IS NOT NULL THEN 1 END, t.op,"
        " CASE WHEN t.lead <> t.number THEN"
        "  (SELECT min(l.op) FROM ticket l WHERE l.number = t.lead) END,"
        " b.is_sharer, b.starts_at, b.seats, b.is_offered, b.answer_by"
        " FROM holder_terms h LEFT JOIN request r ON r.ticket = h.ticket"
        " LEFT JOIN kiosk k ON k.id = r.kiosk CROSS JOIN ticket t"
        " ON t.op = coalesce(r.op, (SELECT min(f.op) FROM ticket f WHERE f.number = h.ticket))"
        " LEFT JOIN booking b ON b.op = t.op LEFT JOIN envelope e ON e.op = t.op"
        " WHERE " HEARD_IS_LISTED " AND (k.station = ?2 OR r.op IS NULL OR ?2 = '')"
        " AND (?3 = '' OR (NOT (" REQUEST_IS_AWAITED ") AND " HEARD_CALLER " = ?3))",
        "iss", now - now % HOUR_S, station, caller);
}

/* A row with what decides its place in the list. */
struct listed_row {
    struct concerned_row row; /* first, so that one leads to the other */
    instant at;               /* when her session starts, or else when her news arose */
    int64_t op;
};

/* Others may answer the phone of a resident with a discreet request, so that makes no row. */
static bool take_request(struct store *store, struct query *query, const struct heard *heard,
                         instant now, struct concerned_row *row)
{
    const struct catalogue *catalogue = store_catalogue_locked(store);
    const struct station *station = catalogue_find_station(catalogue, query_text(query, STATION));
    bool is_urgent = terms_are_urgent(row->news, &row->truth);
    day_number day = day_of_instant(heard->since);
    day = station != NULL ? working_time_add_days(catalogue, station, day, 1) : day + 1;
    row->is_over = is_urgent && row->known.visit_until <= now && row->truth.visit_until <= now;
    row->is_due = is_urgent || instant_of_day(day, second_of_instant(heard->since)) <= now;
    return !row->is_told && !retired_is_discreet(store, true, row->programme) &&
           (row->has_phone || query_int(query, IS_RELAYED) != 0 || (is_urgent && !row->is_over));
}

static bool take_booking(struct store *store, struct query *query, instant now,
                         struct concerned_row *row)
{
    struct session_ref ref;
    if (row->programme[0] == '\0' && session_id_parse(row->session, &ref)) {
        str_copy(row->programme, sizeof row->programme, ref.bookable);
    }
    const struct series *series =
        catalogue_find_bookable(store_catalogue_locked(store), row->programme);
    row->is_private = series == NULL || series->is_confidential;
    row->is_over = row->truth.ends_at <= now && row->known.ends_at <= now;
    row->is_due = true;
    if (query_int(query, IS_OFFERED) != 0 && !row->is_over) {
        /* The content may have stopped asking since the offer was made. */
        row->answer_hours =
            series != NULL && series->bookable.answer_hours > 0 ? series->bookable.answer_hours : 1;
        row->answer_by = booking_until(query_int(query, ANSWER_BY), row->truth.starts_at);
        row->is_told = false;
    }
    /* Nobody needs to hear afterwards that a session lasted longer, or was in another room for
     * which she only waited. */
    bool has_mattered = (row->news & ~(unsigned)TERM_END) != 0 && row->truth.state != TERMS_WAITING;
    return row->truth.state != TERMS_GONE && (!row->is_over || (row->has_phone && has_mattered));
}

/* The time that the news was about has passed. A reply or a result has no such time. */
static bool is_moot(const struct concerned_row *row)
{
    return row->is_over &&
           (!row->is_request || (row->news & (TERM_STATE | TERM_DUE | TERM_REPLIES)) == 0);
}

/* Returns false if the ticket does not belong on the station's list. */
static bool take_row(struct store *store, struct query *query, const char *station, instant now,
                     struct listed_row *listed)
{
    struct heard heard = heard_take(query, 0);
    struct concerned_row *row = &listed->row;
    listed->at = query_is_null(query, STARTS_AT) ? heard.since : query_int(query, STARTS_AT);
    listed->op = query_int(query, OP);
    *row =
        (struct concerned_row){.is_request = query_text(query, SESSION)[0] == '\0',
                               .known = heard.known,
                               .truth = heard.truth,
                               .news = heard.news,
                               .is_told = heard.news == 0,
                               .has_phone = !query_is_null(query, CONTACT),
                               .holder = query_int(query, query_is_null(query, SLIP) ? OP : SLIP),
                               .seats = (int32_t)query_int(query, SEATS),
                               .changed_at = heard.changed_at,
                               .tried_at = heard.tried_at};
    size_t contact_len = 0;
    const void *contact = query_blob(query, CONTACT, &contact_len);
    if (contact_len >= sizeof row->holder && query_int(query, IS_SHARER) == 0) {
        memcpy(&row->holder, contact, sizeof row->holder);
    }
    str_copy(row->ticket, sizeof row->ticket, query_text(query, TICKET));
    str_copy(row->programme, sizeof row->programme, query_text(query, PROGRAMME));
    str_copy(row->session, sizeof row->session, query_text(query, SESSION));
    if (!(row->is_request ? take_request(store, query, &heard, now, row)
                          : take_booking(store, query, now, row))) {
        return false;
    }
    if (!str_equal(heard.result, "told") || row->answer_by != 0) {
        str_copy(row->result, sizeof row->result, heard.result);
    }
    row->is_given_up = !row->is_told && heard.tries >= TOLD_TRIES_MAX && row->answer_hours == 0;
    row->is_due = row->is_due && !row->is_told && !(row->is_given_up && is_moot(row));
    return (!row->is_told || heard.shown_at != 0) &&
           (row->is_request ? station[0] == '\0' || str_equal(station, query_text(query, STATION))
                            : member_expects(store, row->ticket, row->programme, station));
}

static int compare_numbers(int64_t a, int64_t b)
{
    return (a > b) - (a < b);
}

static int compare_times(const void *first, const void *second)
{
    const struct listed_row *a = first, *b = second;
    return a->at != b->at ? compare_numbers(a->at, b->at) : compare_numbers(a->op, b->op);
}

/* The list must not show that the holder of a confidential booking has also made another one. */
static int compare_holders(const void *first, const void *second)
{
    const struct concerned_row *a = first, *b = second;
    return a->holder != b->holder
               ? compare_numbers(a->holder, b->holder)
               : strcmp(a->is_private ? a->programme : "", b->is_private ? b->programme : "");
}

static int compare_calls(const void *first, const void *second)
{
    const struct listed_row *a = first, *b = second;
    int offers = (a->row.answer_hours != 0) - (b->row.answer_hours != 0);
    return a->row.person != b->row.person
               ? compare_numbers((int64_t)a->row.person, (int64_t)b->row.person)
           : offers != 0 ? offers
                         : compare_times(a, b);
}

bool guest_is_same_call(const struct concerned_row *a, const struct concerned_row *b)
{
    return a->person == b->person && a->answer_hours == 0 && b->answer_hours == 0;
}

/* People with only past sessions come after the others, and folded people last. */
static size_t find_rank(const struct concerned_row *row)
{
    if (!row->is_due || row->is_given_up) {
        return 2;
    }
    return row->is_over ? 1 : 0;
}

/* A person's offers come after her other rows. */
static void sort_by_person(struct listed_row *rows, size_t n)
{
    qsort(rows, n, sizeof *rows, compare_times);
    for (size_t i = 0; i < n; i++) {
        rows[i].row.person = 1 + i + n * find_rank(&rows[i].row);
    }
    qsort(rows, n, sizeof *rows, compare_holders);
    for (size_t first = 0, end = 0; first < n; first = end) {
        size_t person = SIZE_MAX;
        for (; end < n && compare_holders(&rows[first], &rows[end]) == 0; end++) {
            person = rows[end].row.person < person ? rows[end].row.person : person;
        }
        for (size_t i = first; i < end; i++) {
            rows[i].row.person = person;
        }
    }
    qsort(rows, n, sizeof *rows, compare_calls);
}

/* Keeps the rows of people who have one that is due, and with `keeps_told` also the told ones. */
static size_t keep_due(struct concerned_row *rows, size_t n, bool keeps_told)
{
    size_t kept = 0;
    for (size_t first = 0, end = 0; first < n; first = end) {
        bool is_due = false, is_to_ring = false;
        for (; end < n && rows[end].person == rows[first].person; end++) {
            is_due = is_due || rows[end].is_due;
            is_to_ring = is_to_ring || (rows[end].is_due && !rows[end].is_given_up);
        }
        for (size_t i = first; i < end; i++) {
            rows[i].is_folded = is_due && !is_to_ring;
            if (rows[i].is_told ? keeps_told : is_due) {
                rows[kept++] = rows[i];
            }
        }
    }
    return kept;
}

/* Returns the number of the rows, in the order of their people. The caller frees *out. */
static size_t read_listed(struct store *store, const char *station, const char *caller, instant now,
                          struct concerned_row **out)
{
    struct buf found = {0};
    struct listed_row one;
    for (struct query *query = query_listed(store, station, caller, now); query_next(query);) {
        if (take_row(store, query, station, now, &one)) {
            buf_append(&found, &one, sizeof one);
        }
    }
    struct listed_row *rows = (struct listed_row *)(void *)found.data;
    size_t n = found.len / sizeof one;
    if (n > 0) {
        sort_by_person(rows, n);
    }
    *out = xalloc((n + 1) * sizeof **out);
    for (size_t i = 0; i < n; i++) {
        (*out)[i] = rows[i].row;
    }
    buf_fini(&found);
    return n;
}

size_t guest_changed(struct store *store, const char *station, instant now,
                     struct concerned_row **out)
{
    size_t n = read_listed(store, station, "", now, out);
    return keep_due(*out, n, true);
}

size_t guest_list_own_calls(struct store *store, const char *member, instant now,
                            struct concerned_row **out)
{
    size_t kept = 0, n = read_listed(store, "", member, now, out);
    for (const struct concerned_row *row = *out; row < *out + n; row++) {
        if (!row->is_given_up || !is_moot(row)) {
            (*out)[kept++] = *row;
        }
    }
    return kept;
}

void guest_prepare_rights(struct store *store, struct concerned_row *rows, size_t n)
{
    struct matter_facts ignored;
    for (struct rehearsal r = db_rehearse(store->db, n); rehearsal_next(&r);) {
        if (rows[r.i].is_request) {
            member_prepare_matter(store, rows[r.i].ticket, &ignored);
        }
    }
    for (size_t i = 0; i < n; i++) {
        if (rows[i].is_request) {
            member_prepare_matter(store, rows[i].ticket, &rows[i].facts);
        }
    }
}

static bool may_tell(struct store *store, const struct member *member,
                     const struct concerned_row *row)
{
    struct right_matter matter;
    return !row->is_request || member == NULL ||
           (member_finish_matter(store, member, row->ticket, &row->facts, &matter) &&
            member_may(member->role, RIGHT_OPEN_REQUEST, &matter));
}

size_t guest_keep_untold(struct store *store, const struct member *member,
                         struct concerned_row *rows, size_t n)
{
    size_t kept = 0;
    for (struct rehearsal r = db_rehearse(store->db, n); rehearsal_next(&r);) {
        (void)may_tell(store, member, &rows[r.i]);
    }
    for (size_t i = 0; i < n; i++) {
        if (may_tell(store, member, &rows[i])) {
            rows[kept++] = rows[i];
        }
    }
    return keep_due(rows, kept, false);
}

size_t guest_count_people(const struct concerned_row *rows, size_t n)
{
    size_t people = 0;
    for (size_t i = 0; i < n; i++) {
        people += i == 0 || rows[i].person != rows[i - 1].person;
    }
    return people;
}

size_t guest_count_untold(struct store *store, const struct member *member, instant now)
{
    struct concerned_row *rows = NULL;
    size_t n = guest_changed(store, member->station, now, &rows);
    size_t people = guest_count_people(rows, guest_keep_untold(store, member, rows, n));
    free(rows);
    return people;
}

const struct guest_unaware *guest_list_unaware(struct store *store, const char *session,
                                               struct arena *arena)
{
    enum { UNAWARE_TICKET, UNAWARE_TRIES };
    const struct guest_unaware *first = NULL;
    struct query *row = db_query(store->db,
                                 "SELECT h.ticket, h.tries FROM booking b CROSS JOIN holder_terms h"
                                 " ON h.ticket = b.ticket WHERE b.session = ?1 AND h.since <> 0",
                                 "s", session);
    while (query_next(row)) {
        struct guest_unaware *one = arena_alloc(arena, sizeof *one);
        *one = (struct guest_unaware){arena_strdup(arena, query_text(row, UNAWARE_TICKET)),
                                      query_int(row, UNAWARE_TRIES) >= TOLD_TRIES_MAX, first};
        first = one;
    }
    return first;
}

/* ---- telling ---- */

static bool is_result(const char *word)
{
#define IS_WORD(name, text) str_equal(word, text) ||
    return TOLD_LIST(IS_WORD) false;
#undef IS_WORD
}

static void tell_judge(struct application *a)
{
    bool is_hubs = str_equal(a->body.note, TOLD_UNDELIVERED) && str_equal(a->body.by, "hub");
    if (!is_result(a->body.note) && !is_hubs) {
        verdict_set(a, VERDICT_REFUSED, REASON_BAD_BODY);
    } else if (is_hub(a->store) && !ticket_is_known(a->store, a->body.ticket)) {
        verdict_set(a, VERDICT_REFUSED, REASON_UNKNOWN_TICKET);
    } else if (!right_holds(a, RIGHT_TELL, a->body.ticket)) {
        verdict_set(a, VERDICT_REFUSED, REASON_NO_RIGHT);
    } else if (!is_hub(a->store)) {
        verdict_set(a, VERDICT_PROVISIONAL, REASON_AWAITING_HUB);
    } else {
        offer_judge_told(a);
    }
}

static void tell_effect(struct application *a)
{
    if (is_hub(a->store)) {
        offer_follow_told(a);
        /* Whoever has answered has been told. */
        bool has_answered =
            str_equal(a->body.note, "coming") || str_equal(a->body.note, "declined");
        db_run(a->store->db,
               "INSERT INTO told(ticket, about, at, by, result) SELECT b.ticket,"
               " CASE WHEN " BOOKING_IS_OFF " THEN 0 ELSE b.starts_at END, ?2, ?3, ?4"
               " FROM booking b WHERE b.ticket = ?1 ON CONFLICT(ticket) DO UPDATE SET"
               " about = excluded.about, at = excluded.at, by = excluded.by,"
               " result = excluded.result",
               "siss", a->body.ticket, a->judged_at, a->body.by,
               has_answered ? "told" : a->body.note);
    }
}

static const struct op_row ops[] = {
    {OP_TELL, BY_STAFF, "ticket by note", tell_judge, tell_effect},
    {0},
};
static const struct derived_row derived[] = {
    {"told", "ticket, about, at, by, result"},
    {0},
};
const struct mechanism mechanism_guest = {.ops = ops, .derived = derived};
