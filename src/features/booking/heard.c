#include "features/booking/heard.h"

#include <string.h>

#include "base/str.h"
#include "core/domain/booking_sql.h"
#include "core/store/internal.h"

#define FROM_BOOKING                                                                               \
    " FROM booking b LEFT JOIN heard h ON h.ticket = b.ticket"                                     \
    " LEFT JOIN session_place p ON p.session = b.session WHERE b.ticket = ?1"
/* The first staff item of each kind has what the slip says. */
#define PRINTED_START                                                                              \
    "(SELECT i.detail FROM staff_item i WHERE i.kind = 'changed' AND i.ref = b.ticket"             \
    " ORDER BY i.n LIMIT 1)"
#define PRINTED_PLACE                                                                              \
    "(SELECT i.detail FROM staff_item i WHERE i.kind = 'relocated' AND i.ref = b.ticket"           \
    " ORDER BY i.n LIMIT 1)"

/* Reads the next time, such as 9:30, of hours as text_span writes them. */
static int32_t read_clock(const char **text)
{
    int32_t parts[2] = {0, 0};
    for (size_t i = 0; i < 2; i++) {
        *text += strcspn(*text, "0123456789");
        for (int digits = 0; digits < 2 && **text >= '0' && **text <= '9'; digits++) {
            parts[i] = parts[i] * 10 + *(*text)++ - '0';
        }
    }
    return parts[0] * HOUR_S + parts[1] * MINUTE_S;
}

/* Goes by the hours before the first change of length that the holder has not heard of. A holder
 * who hears only a new start expects the old length or the old time of ending. Nobody is told the
 * hours of a session that is off, so then every earlier end counts. A holder who has chosen another
 * date knows its hours. */
static bool lacks_end(struct store *store, const char *ticket, const struct heard *heard)
{
    bool lacks = false;
    struct query *query = db_query(
        store->db,
        "SELECT e.note, b.starts_at, b.ends_at FROM booking b"
        " JOIN ticket_event e ON e.ticket = b.ticket LEFT JOIN heard h ON h.ticket = b.ticket"
        " WHERE b.ticket = ?1 AND e.kind = 'resized'"
        " AND (e.turn > coalesce(h.turn, 0) OR h.is_off <> 0) AND NOT EXISTS"
        " (SELECT 1 FROM ticket_event r WHERE r.ticket = b.ticket AND r.turn > e.turn"
        "  AND r.kind = 'rebook' AND instr(r.note, '-') > 0) ORDER BY e.turn LIMIT ?2",
        "si", ticket, (int64_t)(heard->is_off ? INT32_MAX : 1));
    while (query_next(query)) {
        const char *hours = query_text(query, 0);
        instant starts_at = query_int(query, 1), ends_at = query_int(query, 2);
        int32_t starts_s = read_clock(&hours), ends_s = read_clock(&hours);
        instant length_s = ends_s - starts_s;
        lacks = lacks || (heard->is_off ? second_of_instant(ends_at) != ends_s % DAY_S
                                        : (ends_at - starts_at - length_s) % DAY_S != 0 &&
                                              (ends_at - heard->starts_at - length_s) % DAY_S != 0);
    }
    return lacks;
}

/* A holder who has checked in since the last telling knew the start and the place of that moment.
 */
static void follow_check_in(struct store *store, const char *ticket, instant starts_at,
                            struct heard *heard)
{
    struct heard seen = *heard;
    bool has_come = false, is_moved = false;
    struct query *query = db_query(
        store->db,
        "SELECT kind, note FROM ticket_event WHERE ticket = ?1"
        " AND turn > coalesce((SELECT turn FROM heard WHERE ticket = ?1), 0) ORDER BY turn",
        "s", ticket);
    while (query_next(query)) {
        const char *kind = query_text(query, 0);
        if (str_equal(kind, "check_in")) {
            has_come = true;
            seen.starts_at = starts_at;
            seen.is_off = seen.lacks_place = is_moved = false;
        } else if (str_equal(kind, "moved") && !is_moved) {
            is_moved = minute_read(query_text(query, 1), &seen.starts_at);
        } else if (str_equal(kind, EVENT_RELOCATED)) {
            seen.lacks_place = true;
        } else if (str_equal(kind, "rebook") && strchr(query_text(query, 1), '-') != NULL) {
            has_come = false; /* The holder has a slip for another date. */
        }
    }
    *heard = has_come ? seen : *heard;
}

struct heard heard_read(struct store *store, const char *ticket)
{
    struct heard heard = {.at = 0};
    struct query *query = db_query(
        store->db,
        "SELECT coalesce(h.at, 0), coalesce(" PRINTED_START ", ''), b.starts_at, h.starts_at,"
        " coalesce(h.is_off, 0), CASE WHEN " PRINTED_PLACE " IS NOT NULL AND p.place <> ''"
        "  AND p.place <> coalesce(h.place, " PRINTED_PLACE ") THEN 1 ELSE 0 END,"
        " EXISTS (SELECT 1 FROM ticket_event e WHERE e.ticket = b.ticket AND e.kind = 'promoted'"
        "  AND e.turn > coalesce(h.turn, 0)), " BOOKING_IS_RESIZED ","
        " EXISTS (SELECT 1 FROM ticket_event e WHERE e.ticket = b.ticket AND e.kind = 'check_in'),"
        " 'called_off' = coalesce((SELECT e.kind FROM ticket_event e WHERE e.ticket = b.ticket"
        "  AND e.turn > coalesce(h.turn, 0) AND e.kind IN('called_off', 'check_in', 'accept', 'rebook')"
        "  ORDER BY e.turn DESC LIMIT 1), '')" FROM_BOOKING,
        "s", ticket);
    if (!query_next(query)) {
        return heard;
    }
    heard.at = query_int(query, 0);
    if (!minute_read(query_text(query, 1), &heard.printed_at)) {
        heard.printed_at = query_int(query, 2);
    }
    heard.starts_at = heard.at != 0 ? query_int(query, 3) : heard.printed_at;
    heard.is_off = query_int(query, 4) != 0;
    heard.lacks_place = query_int(query, 5) != 0;
    heard.lacks_promotion = query_int(query, 6) != 0;
    heard.may_think_off = query_int(query, 9) != 0;
    bool is_resized = query_int(query, 7) != 0, has_come = query_int(query, 8) != 0;
    instant starts_at = query_int(query, 2);
    query_end(query);
    heard.lacks_end = is_resized && lacks_end(store, ticket, &heard);
    if (has_come) {
        follow_check_in(store, ticket, starts_at, &heard);
    }
    return heard;
}

bool heard_is_true(const struct heard *heard, bool is_called_off, instant starts_at)
{
    return is_called_off
               ? heard->is_off
               : !heard->is_off && !heard->may_think_off && heard->starts_at == starts_at &&
                     !heard->lacks_place && !heard->lacks_end;
}

struct state {
    instant starts_at;
    bool is_off, has_other_place;
};

/* Takes the ticket's later events back, the last one first. */
static struct state read_state_at(struct store *store, const char *ticket, instant at)
{
    struct state state = {.starts_at = 0};
    struct query *query =
        db_query(store->db,
                 "SELECT b.starts_at, CASE WHEN " BOOKING_IS_OFF " THEN 1 ELSE 0 END"
                 " FROM booking b WHERE b.ticket = ?1",
                 "s", ticket);
    if (query_next(query)) {
        state = (struct state){query_int(query, 0), query_int(query, 1) != 0, false};
        query_end(query);
    }
    query = db_query(
        store->db,
        "SELECT kind, note FROM ticket_event WHERE ticket = ?1 AND at > ?2 ORDER BY turn DESC",
        "si", ticket, at);
    while (query_next(query)) {
        const char *kind = query_text(query, 0);
        if (str_equal(kind, "moved")) {
            (void)minute_read(query_text(query, 1), &state.starts_at);
        } else if (str_equal(kind, "called_off") || str_equal(kind, "held")) {
            state.is_off = str_equal(kind, "held");
        } else if (str_equal(kind, EVENT_RELOCATED)) {
            state.has_other_place = true;
        }
    }
    return state;
}

void heard_note(struct application *a, const char *ticket)
{
    if (a->store->is_rebuilding) {
        return;
    }
    instant seen_at = row_int(a->body.json, "seen_at");
    seen_at = seen_at > 0 && seen_at < a->judged_at ? seen_at : a->judged_at;
    struct state state = read_state_at(a->store, ticket, seen_at);
    /* Nobody is told the time or the place of a session that is off. A place that has changed again
     * is no longer known, and no real place is empty. */
    db_run(a->store->db,
           "INSERT INTO heard(ticket, at, turn, starts_at, is_off, place)"
           " SELECT b.ticket, ?2, coalesce((SELECT max(e.turn) FROM ticket_event e"
           "  WHERE e.ticket = b.ticket AND e.at <= ?2), 0), ?3, ?4,"
           " CASE WHEN ?5 <> 0 THEN '' WHEN ?4 <> 0"
           "  THEN coalesce(h.place, " PRINTED_PLACE ", p.place, '')"
           "  ELSE coalesce(p.place, '') END" FROM_BOOKING
           " ON CONFLICT(ticket) DO UPDATE SET at = excluded.at, turn = excluded.turn,"
           " starts_at = excluded.starts_at, is_off = excluded.is_off, place = excluded.place"
           " WHERE excluded.at >= heard.at",
           "siiii", ticket, seen_at,
           state.is_off ? heard_read(a->store, ticket).starts_at : state.starts_at,
           (int64_t)state.is_off, (int64_t)state.has_other_place);
}

void heard_take_back(struct application *a)
{
    if (a->store->is_rebuilding) {
        return;
    }
    db_run(a->store->db, "DELETE FROM heard WHERE ticket = ?1", "s", a->body.ticket);
    if (row_int(a->body.json, "seen_at") > 0) {
        heard_note(a, a->body.ticket);
    }
}
