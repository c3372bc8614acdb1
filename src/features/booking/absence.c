/* Who has come, and who has not. */
#include <stdio.h>

#include "base/str.h"
#include "core/staff/right.h"
#include "features/booking/check_in_undo.h"
#include "features/booking/places.h"

/* Time marked as absent who had come, at a kiosk that could not say so yet; or who comes late, when
 * nobody else has the place by now, which the hub alone knows. */
static bool may_come_after_all(struct application *a, const struct booking_row *row)
{
    return !is_hub(a->store) || last_word_was_before_absence(a, row) ||
           pool_balance(a->store, row->session, "hub", 0) >= row->seats;
}

static void check_in_judge(struct application *a)
{
    struct booking_row row;
    facts_aim_at_date(a);
    bool is_known = booking_read(a, a->body.ticket, &row);
    if (is_known && row.facts.state == BOOKING_MISSED && may_come_after_all(a, &row)) {
        row.facts.state = BOOKING_BOOKED;
    }
    if (is_known && !is_hub(a->store) && check_in_undo_is_pending(a->store, a->body.ticket)) {
        row.facts.state = BOOKING_BOOKED;
    }
    if (!move_settle_proof(a, is_known)) {
        booking_settle(a, booking_judge_check_in(&row.facts, a->judged_at));
        /* A visitor has the slip; staff let in who has none. */
        if (a->verdict.code != VERDICT_REFUSED && !right_holds(a, RIGHT_CHECK_IN, a->body.ticket)) {
            verdict_set(a, VERDICT_REFUSED, REASON_NO_RIGHT);
        }
    }
}

static void check_in_effect(struct application *a)
{
    struct booking_row row;
    facts_aim_at_date(a);
    if (!is_hub(a->store) || !booking_read(a, a->body.ticket, &row)) {
        return;
    }
    if (row.facts.state == BOOKING_CANCELLED) {
        /* A hub restored from a backup heard of the cancelling first: the place is given on. */
        staff_add(a, "excess", a->body.ticket, "check_in");
        return;
    }
    booking_move(a, a->body.ticket, &row, BOOKING_CHECKED_IN);
    ticket_event_add(a, a->body.ticket, "check_in", "");
}

static void miss_judge(struct application *a)
{
    struct booking_row row;
    if (booking_read(a, a->body.ticket, &row) &&
        (row.facts.state == BOOKING_BOOKED || row.facts.state == BOOKING_WAITING)) {
        verdict_set(a, VERDICT_ACCEPTED, REASON_NONE);
        if (row.facts.ends_at > a->judged_at) {
            promote_waiting(a, row.session);
        }
    } else {
        verdict_set(a, VERDICT_REFUSED, REASON_NOT_ALLOWED_NOW);
    }
}

static void miss_effect(struct application *a)
{
    struct booking_row row;
    if (!booking_read(a, a->body.ticket, &row)) {
        return;
    }
    booking_move(a, a->body.ticket, &row, BOOKING_MISSED);
    ticket_event_add(a, a->body.ticket, "miss", "");
    promote_effect(a, row.session);
}

/* ---- by time ---- */

static bool is_any_checked_in(struct store *store, const char *session)
{
    return db_int(store->db, 0,
                  "SELECT 1 FROM booking WHERE session = ?1 AND state = 'checked_in' LIMIT 1", "s",
                  session) != 0;
}

/* One op for each party that did not come, where it was possible to say that one came. Who moved up
 * after it began has until the end, also by what was cancelled before and heard of later (a turn is
 * n * 1024 of the op that came); whom nobody reached about their place was not absent. */
static void run_miss(struct store *store, const struct due_row *due, instant now)
{
    char ticket[TICKET_SIZE];
    struct session_plan plan;
    bool has_check_in =
        session_lookup(store, due->key, &plan) && plan.series->bookable.has_check_in;
    int64_t late_s = has_check_in ? session_miss_at(&plan) - plan.starts_at : 0;
    while (has_check_in && is_any_checked_in(store, due->key)) {
        struct query *query =
            db_query(store->db,
                     "SELECT ticket, is_offered FROM booking b WHERE session = ?1"
                     " AND state = 'booked' AND (ends_at <= ?2 OR"
                     " (turn_s <= 0 OR starts_at + turn_s + ?3 <= ?2) AND NOT EXISTS"
                     "  (SELECT 1 FROM ticket_event e JOIN op o ON o.n = e.turn / 1024"
                     "   WHERE e.ticket = b.ticket AND e.kind = 'promoted'"
                     "   AND o.arrived_at >= b.starts_at)) ORDER BY op LIMIT 1",
                     "sii", due->key, now, late_s);
        if (!query_next(query)) {
            break;
        }
        str_copy(ticket, sizeof ticket, query_text(query, 0));
        enum op_kind kind = query_int(query, 1) != 0 ? OP_LAPSE : OP_MISS;
        query_end(query);
        char body[64];
        snprintf(body, sizeof body, "{\"ticket\":\"%s\"}", ticket);
        due_submit(store, kind, ticket, due->at, body, now);
        if (db_status(store->db) != OK ||
            db_int(store->db, 0, "SELECT 1 FROM booking WHERE ticket = ?1 AND state = 'booked'",
                   "s", ticket) != 0) {
            break;
        }
    }
    instant ends_at =
        db_int(store->db, 0, "SELECT ends_at FROM session WHERE id = ?1", "s", due->key);
    if (ends_at > now) {
        /* Who moves up late is looked at again when it is over, who has a turn after that. */
        due_set(store, "miss", due->key,
                db_int(store->db, ends_at,
                       "SELECT coalesce(min(starts_at + turn_s + ?3), ?4) FROM booking"
                       " WHERE starts_at + turn_s + ?3 < ?4 AND session = ?1 AND state = 'booked'"
                       " AND turn_s > 0"
                       " AND starts_at + turn_s + ?3 > ?2",
                       "siii", due->key, now, late_s, ends_at));
        return;
    }
    db_run(store->db, "DELETE FROM due WHERE kind = 'miss' AND key = ?1", "s", due->key);
    db_run(store->db, "UPDATE session SET is_over = 1 WHERE id = ?1", "s", due->key);
}

static const struct op_row ops[] = {
    {OP_CHECK_IN, BY_KIOSK | BY_STAFF, "ticket", check_in_judge, check_in_effect},
    {OP_MISS, BY_HUB, "ticket", miss_judge, miss_effect},
    {0},
};
static const struct due_kind due[] = {{"miss", run_miss}, {0}};
const struct mechanism mechanism_absence = {.ops = ops, .due = due};
