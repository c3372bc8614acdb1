#include "features/news/truth.h"

#include "base/str.h"
#include "core/content/catalogue/own_time.h"
#include "core/domain/agreed_visit.h"
#include "core/domain/booking_sql.h"
#include "core/domain/booking_status.h"
#include "core/store/internal.h"
#include "core/store/records/query.h"
#include "features/booking/change.h"
#include "features/requests/agreed.h"
#include "lib/db/columns.h"

/* Copies the session's location into `terms`, but only for a new booking or after the session was
 * relocated. Otherwise staff who merely fill in or clear the location's text would cause residents
 * to be told that the session has moved. */
static void read_place(struct store *store, const char *session, bool is_relocated,
                       struct ticket_terms *terms)
{
    struct session_plan plan;
    if (catalogue_find_session(store_catalogue_locked(store), session, &plan) &&
        !text_is_empty(plan.where) && (is_relocated || terms->starts_at == 0)) {
        terms_set_place(terms, text_in(plan.where, LANG_ZH));
    }
}

#define TRUTH_COLUMNS(FIRST, NEXT)                                                                 \
    FIRST(TRUTH_COLUMN_STATUS, BOOKING_SHOWN_WORD)                                                 \
    NEXT(TRUTH_COLUMN_IS_CUT_SHORT, BOOKING_IS_CUT_SHORT)                                          \
    NEXT(TRUTH_COLUMN_SESSION, "b.session")                                                        \
    NEXT(TRUTH_COLUMN_STARTS_AT, "b.starts_at")                                                    \
    NEXT(TRUTH_COLUMN_ENDS_AT, "b.ends_at")                                                        \
    NEXT(TRUTH_COLUMN_TURN_S, "b.turn_s")                                                          \
    NEXT(TRUTH_COLUMN_SEATS, "b.seats")                                                            \
    NEXT(TRUTH_COLUMN_LAST_EVENT, BOOKING_LAST_EVENT)
enum { COLUMNS_NUMBERED(TRUTH_COLUMNS) };

bool truth_read_booking(struct store *store, const char *ticket, struct ticket_terms *terms)
{
    struct query *row = db_query(
        store->db, "SELECT " COLUMNS_SQL(TRUTH_COLUMNS) " FROM booking b WHERE b.ticket = ?1", "s",
        ticket);
    if (!query_next(row)) {
        return false;
    }
    enum booking_status status = booking_status_of(query_text(row, TRUTH_COLUMN_STATUS));
    bool is_off =
        status == BOOKING_STATUS_CALLED_OFF || query_int(row, TRUTH_COLUMN_IS_CUT_SHORT) != 0;
    bool is_waiting = status == BOOKING_STATUS_WAITING;
    struct booked_time booked = {
        query_text(row, TRUTH_COLUMN_SESSION), query_int(row, TRUTH_COLUMN_STARTS_AT),
        query_int(row, TRUTH_COLUMN_ENDS_AT), .seats = (int32_t)query_int(row, TRUTH_COLUMN_SEATS)};
    booked.turn_at = query_int(row, TRUTH_COLUMN_TURN_S) >= 0 && !is_waiting
                         ? booked.starts_at + query_int(row, TRUTH_COLUMN_TURN_S)
                         : 0;
    /* Update the booking's state, time and location, or fill them in if none are stored yet
     * (`starts_at` is 0). If the session was called off or the party did not come, the stored
     * values are kept. */
    if (terms->starts_at == 0 || (!is_off && status != BOOKING_STATUS_MISSED)) {
        read_place(store, booked.session,
                   str_equal(query_text(row, TRUTH_COLUMN_LAST_EVENT), EVENT_RELOCATED) ||
                       (terms->off == TERMS_OFF && terms->place[0] != '\0'),
                   terms);
        if (is_waiting) {
            terms->state = TERMS_WAITING;
        } else if (booking_is_cancelled(status) && !is_off) {
            terms->state = TERMS_GONE;
        } else {
            terms->state = TERMS_PLACE;
        }
        terms->starts_at = booked.starts_at;
        terms->ends_at = booked.ends_at;
        /* Visitors who have checked in keep their time, even if the session is divided into time
         * slots later. Passing no catalogue makes own_time_find ignore those slots. */
        bool has_come = status == BOOKING_STATUS_CHECKED_IN && terms->comes_at != 0;
        terms->comes_at =
            own_time_find(has_come ? nullptr : store_catalogue_locked(store), booked).comes_at;
        terms->has_turns = booked.turn_at != 0 || terms->comes_at == 0;
    }
    terms->off = is_off ? TERMS_OFF : TERMS_ON;
    query_end(row);
    return true;
}

static enum terms_state find_request_state(const struct request_status *status)
{
    if (status->state == REQUEST_WITHDRAWN || status->role == REQUEST_ROLE_FINDING) {
        return TERMS_GONE;
    }
    if (request_is_completed(status->state)) {
        return TERMS_DONE;
    }
    if (status->state == REQUEST_REFUSED) {
        return TERMS_UNDONE;
    }
    return status->passed == PASSED_FINISHED ? TERMS_FINISHED : TERMS_OPEN;
}

/* Nobody comes to a helper's door, so a claim never had a password to lose. */
static bool lacks_password(struct store *store, const char *ticket, enum request_role role)
{
    struct agreed agreed;
    agreed_read(store, ticket, &agreed);
    return role != REQUEST_ROLE_CLAIM && !agreed.is_word_promised;
}

bool truth_read_request(struct store *store, const char *ticket, struct ticket_terms *terms,
                        unsigned *quiet)
{
    struct arena arena = {};
    struct buf json = {};
    struct ticket_view view;
    bool is_there = query_ticket_json(store, ticket, &json, nullptr) &&
                    ticket_view_parse(json.data, &arena, &view) == OK && view.is_request;
    struct request_limit limit = {.began_at = 0};
    for (size_t i = 0; is_there && i < view.events_len; i++) {
        request_limit_follow(&limit, view.events[i].kind, view.events[i].at);
    }
    buf_fini(&json);
    arena_fini(&arena);
    if (!is_there) {
        return false;
    }
    *terms =
        (struct ticket_terms){.state = find_request_state(&view.status), .due_at = view.due_at};
    if (terms->state == TERMS_OPEN) {
        terms->visit_at = view.agreed_at;
        terms->visit_until = view.agreed_until;
    }
    struct query *row = db_query(
        store->db,
        "SELECT (SELECT count(*) FROM ticket_event WHERE ticket = ?1 AND kind = 'reply'),"
        " (SELECT count(*) FROM ticket_event WHERE ticket = ?1 AND kind = '" EVENT_DOOR_WORD "'),"
        " (SELECT count(*) FROM sighting s JOIN request r ON r.ticket = s.ticket"
        "  JOIN op o ON o.n = r.op WHERE s.ticket = ?1 AND s.spot NOT LIKE 'estate/%'"
        "  AND (o.helper = '' OR o.kiosk <> 'hub'))",
        "s", ticket);
    if (query_next(row)) {
        terms->replies = (int32_t)query_int(row, 0);
        terms->passwords = (int32_t)query_int(row, 1);
        bool is_hers = view.status.role == REQUEST_ROLE_RESIDENT && !view.status.is_following;
        /* The request reports a hazard in the street, where the resident can see the result, so a
         * change of its state need not be reported to the resident. */
        bool can_look = query_int(row, 2) != 0;
        *quiet = (!is_hers || can_look ? TERM_STATE : 0U) |
                 (!is_hers || limit.is_open_ended ? TERM_DUE : 0U);
        query_end(row);
    }
    if (terms->visit_at != 0 && lacks_password(store, ticket, view.status.role)) {
        terms->passwords = TRUTH_NO_PASSWORD;
    }
    return true;
}
