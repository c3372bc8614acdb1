#include "features/booking/guest.h"

#include <assert.h>
#include <stdlib.h>
#include <string.h>

#include "base/str.h"
#include "core/content/catalogue/own_time.h"
#include "core/domain/booking_sql.h"
#include "core/domain/booking_status.h"
#include "core/domain/calendar.h"
#include "core/domain/request_sql.h"
#include "core/staff/member.h"
#include "core/staff/right.h"
#include "core/store/internal.h"
#include "core/store/records/query.h"
#include "features/booking/absence_hold.h"
#include "features/booking/change.h"
#include "features/booking/free_places.h"
#include "features/booking/heard.h"
#include "features/booking/places.h"

/* A request may have a spoken note in its envelope, so not as many are held in memory. */
enum { REQUESTS_MAX = 400, REQUEST_KEPT_S = 30 * DAY_S };
/* Staff get this long to apologise to somebody who was never told. */
enum { UNTOLD_KEPT_S = 7 * DAY_S };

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

/* What they have to hear, as the op keeps it: when it takes place, 0 when it does not. */
static instant news_of(const struct change_row *row)
{
    return row->is_called_off ? 0 : row->starts_at;
}

static void read_told(struct store *store, const struct change_row *row, struct concerned_row *out)
{
    struct query *query =
        db_query(store->db, "SELECT result, at FROM told WHERE ticket = ?1 AND about = ?2", "si",
                 row->ticket, news_of(row));
    if (query_next(query)) {
        str_copy(out->result, sizeof out->result, query_text(query, 0));
        out->tried_at = query_int(query, 1);
        query_end(query);
    }
}

/* False: they know what is true without having been told. */
static bool read_concerned(struct store *store, const struct change_row *row, instant now,
                           struct concerned_row *out)
{
    struct heard heard = heard_read(store, row->ticket);
    const struct series *series =
        catalogue_find_bookable(store_catalogue_locked(store), row->programme);
    bool is_promoted = row->was_at == 0;
    instant known_at = heard.is_off && !row->is_called_off ? row->starts_at : heard.starts_at;
    *out = (struct concerned_row){
        .was_at = is_promoted ? 0 : known_at,
        .starts_at = row->starts_at,
        .ends_at = row->ends_at,
        .turn_at = row->turn_s > 0 ? row->starts_at + row->turn_s : 0,
        .lacks_turn =
            row->turn_s < 0 && !row->is_called_off && series != NULL && series->bookable.turn_s > 0,
        .lacks_place = heard.lacks_place && !row->is_called_off,
        .lacks_end =
            !row->is_called_off && (heard.lacks_end || (is_promoted && row->starts_at <= now)),
        .is_over = row->ends_at <= now && known_at + row->ends_at - row->starts_at <= now,
        .is_called_off = row->is_called_off,
        .is_waiting = row->is_waiting,
        .is_private = series == NULL || series->is_confidential,
        .holder = row->holder,
        .has_phone = row->has_phone,
        .seats = row->seats};
    if (heard.starts_at != out->was_at && heard.starts_at != row->starts_at) {
        out->planned_at = heard.starts_at;
    }
    bool is_asked = row->is_offered && !out->is_over;
    out->is_told =
        !is_asked && (is_promoted ? heard.at != 0 && !heard.lacks_promotion
                                  : heard_is_true(&heard, row->is_called_off, row->starts_at));
    str_copy(out->ticket, sizeof out->ticket, row->ticket);
    str_copy(out->programme, sizeof out->programme, row->programme);
    str_copy(out->session, sizeof out->session, row->session);
    if (is_asked) {
        /* The content may have stopped asking since the offer was made. */
        out->answer_hours =
            series != NULL && series->bookable.answer_hours > 0 ? series->bookable.answer_hours : 1;
        out->answer_by = row->answer_by;
    }
    if (!out->is_told) {
        read_told(store, row, out);
    }
    if (str_equal(out->result, "told") && out->answer_by == 0) {
        out->result[0] = '\0'; /* They were told something else. */
    }
    return !out->is_told || heard.at != 0;
}

/* Somebody who moved up may be listed for a change too. The call about the place says both. */
static size_t add_once(struct concerned_row *rows, size_t n, const struct concerned_row *row)
{
    for (size_t i = 0; row->was_at == 0 && i < n; i++) {
        if (str_equal(rows[i].ticket, row->ticket)) {
            rows[i] = row->is_told ? rows[i] : *row;
            return n;
        }
    }
    rows[n] = *row;
    return n + 1;
}

/* The list must not show that the holder of a confidential booking has also made another one. */
static bool is_same_person(const struct concerned_row *a, const struct concerned_row *b)
{
    return a->holder == b->holder &&
           ((!a->is_private && !b->is_private) || str_equal(a->programme, b->programme));
}

instant guest_own_time(const struct concerned_row *row, instant starts_at)
{
    /* A party that has just left the waiting list has not been given its turn yet. */
    bool has_turn = row->turn_at != 0 && row->was_at != 0 && starts_at != 0;
    return has_turn ? starts_at + row->turn_at - row->starts_at : starts_at;
}

instant guest_new_time(const struct concerned_row *row)
{
    return row->lacks_turn && row->was_at != 0 ? 0 : guest_own_time(row, row->starts_at);
}

bool guest_is_same_call(const struct concerned_row *a, const struct concerned_row *b)
{
    return a->person == b->person && a->answer_hours == 0 && b->answer_hours == 0;
}

/* A person's offers come after her other rows. People with only past sessions come last. */
static void sort_by_person(struct concerned_row *rows, size_t n, struct concerned_row *out)
{
    for (size_t i = 0; i < 2 * n; i++) {
        const struct concerned_row *first = &rows[i % n];
        bool is_next = first->person == 0 && (i >= n || (!first->is_over && !first->is_told));
        for (int offers = 0; is_next && offers <= 1; offers++) {
            for (struct concerned_row *row = rows; row < rows + n; row++) {
                if (is_same_person(first, row) && (row->answer_hours != 0) == offers) {
                    row->person = i + 1;
                    *out++ = *row;
                }
            }
        }
    }
}

size_t guest_changed(struct store *store, const char *station, instant now,
                     struct concerned_row **out)
{
    struct change_row *rows = NULL;
    size_t n = 0, all = change_list_since(store, now - UNTOLD_KEPT_S, &rows);
    struct concerned_row *found = xalloc((all + 1) * sizeof *found);
    for (size_t i = 0; i < all; i++) {
        struct concerned_row row;
        if (member_expects(store, rows[i].ticket, rows[i].programme, station) &&
            read_concerned(store, &rows[i], now, &row)) {
            n = add_once(found, n, &row);
        }
    }
    *out = xalloc((n + 1) * sizeof **out);
    sort_by_person(found, n, *out);
    free(found);
    free(rows);
    return n;
}

size_t guest_concerned(struct store *store, const char *station, instant now,
                       struct concerned_row *out, size_t max)
{
    struct concerned_row *rows = NULL;
    size_t n = 0, all = guest_changed(store, station, now, &rows);
    for (size_t i = 0; i < all && n < max; i++) {
        if (!rows[i].is_told) {
            out[n++] = rows[i];
        }
    }
    free(rows);
    return n;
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

/* The table `heard` is not derived, so a replay need not find the same bookings. */
static void note_rest_of_call(struct application *a)
{
    const char *station = row_text(a->body.json, "to");
    if (station[0] == '\0' || a->store->is_rebuilding) {
        return;
    }
    struct concerned_row *rows = NULL;
    size_t own = 0,
           n = guest_changed(a->store, str_equal(station, TOLD_AT_ALL_STATIONS) ? "" : station,
                             a->judged_at, &rows);
    while (own < n && !str_equal(rows[own].ticket, a->body.ticket)) {
        own++;
    }
    for (size_t i = 0; own < n && i < n; i++) {
        if (!rows[i].is_told && guest_is_same_call(&rows[own], &rows[i]) &&
            right_holds(a, RIGHT_TELL, rows[i].ticket)) {
            heard_note(a, rows[i].ticket);
        }
    }
    free(rows);
}

/* They heard what was true when they were told: another change puts them on the list again. */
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
        if (has_answered || str_equal(a->body.note, "told")) {
            heard_note(a, a->body.ticket);
            note_rest_of_call(a);
        } else if (str_equal(a->body.note, TOLD_UNDELIVERED)) {
            heard_take_back(a);
        }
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
