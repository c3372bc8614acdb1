#include "features/booking/check_in_undo.h"

#include "base/str.h"
#include "core/store/records/query.h"
#include "features/booking/collect.h"
#include "features/booking/places.h"

enum reason check_in_undo_objection(struct application *a)
{
    struct booking_row row;
    if (!booking_read(a, a->body.ticket, &row)) {
        return REASON_UNKNOWN_TICKET;
    }
    /* A correction from a kiosk that was offline must not undo a real check-in made since. */
    bool is_possible = row.facts.state == BOOKING_CHECKED_IN &&
                       !collect_is_over(a->store, a->body.ticket) &&
                       !last_word_is_later(a, OP_CHECK_IN);
    return is_possible ? REASON_NONE : REASON_NOT_ALLOWED_NOW;
}

static bool is_walk_in(struct store *store, const char *ticket)
{
    return db_int(store->db, 0,
                  "SELECT 1 FROM booking b JOIN op o ON o.n = b.op WHERE b.ticket = ?1"
                  " AND CAST(o.body ->> 'there' AS INTEGER) <> 0",
                  "s", ticket) != 0;
}

void check_in_undo_apply(struct application *a, const char *ticket)
{
    struct booking_row row;
    struct session_plan plan;
    if (!booking_read(a, ticket, &row) || row.facts.state != BOOKING_CHECKED_IN) {
        return;
    }
    db_run(a->store->db, "DELETE FROM ticket_event WHERE ticket = ?1 AND kind = 'check_in'", "s",
           ticket);
    db_run(a->store->db, "UPDATE booking SET came = 0, came_which = 0 WHERE ticket = ?1", "s",
           ticket);
    feed_mark_ticket(a->store, ticket);
    if (is_walk_in(a->store, ticket)) {
        booking_move(a, ticket, &row, BOOKING_CANCELLED);
        ticket_event_add(a, ticket, op_kind_word(OP_CANCEL), "");
        session_promote_later(a, row.session);
        return;
    }
    booking_move(a, ticket, &row, BOOKING_BOOKED);
    if (session_lookup(a->store, row.session, &plan) &&
        session_miss_at(&plan) <= a->context->arrived_at) {
        due_set(a->store, "miss", row.session, a->context->arrived_at);
    }
}

bool check_in_undo_is_pending(struct store *store, const char *ticket)
{
    char kind[OP_KIND_SIZE];
    query_pending_move(store, ticket, kind);
    return str_equal(kind, op_kind_word(OP_CHECK_IN_UNDO));
}
