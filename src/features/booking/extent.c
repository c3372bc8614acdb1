/* What a booking holds beside places in its session: the hours of a room that follow the first one,
 * and a turn within a session. */
#include <string.h>

#include "base/str.h"
#include "core/domain/turn.h"
#include "features/booking/places.h"

/* ---- hours ---- */

/* The i-th after the op's own. */
static bool find_slot(struct application *a, const struct session_plan *first, int32_t i,
                      char id[CONTENT_ID_SIZE])
{
    struct session_ref ref;
    if (!session_id_parse(a->body.session, &ref) || ref.start_s < 0 || first->series == NULL) {
        return false;
    }
    int32_t start_s = ref.start_s + i * first->series->bookable.slot_s;
    if (start_s >= DAY_S) {
        return false;
    }
    session_id_make(ref.bookable, ref.day, start_s, id);
    return true;
}

void slots_gather(struct application *a, const struct session_plan *first,
                  struct booking_facts *facts)
{
    for (int32_t i = 1; i < a->body.slots; i++) {
        char id[CONTENT_ID_SIZE];
        struct booking_facts next = {.session_exists = false};
        if (find_slot(a, first, i, id)) {
            (void)booking_gather(a, id, NULL, &next);
        }
        booking_facts_add_slot(facts, &next);
    }
}

bool slots_add(struct application *a, struct session_plan *plan)
{
    bool is_whole = true;
    for (int32_t i = 1; i < a->body.slots; i++) {
        char id[CONTENT_ID_SIZE];
        struct session_plan next;
        if (!find_slot(a, plan, i, id) || !session_lookup(a->store, id, &next)) {
            return false;
        }
        if (is_hub(a->store)) {
            session_ensure(a->store, id, &next);
        }
        db_run(a->store->db, "INSERT INTO booking_slot(op, session) VALUES(?1, ?2)", "is", a->n,
               id);
        plan->ends_at = next.ends_at;
        is_whole = is_whole && !next.is_withdrawn;
    }
    return is_whole;
}

static void slots_move(struct application *a, const char *ticket, int32_t seats, bool takes)
{
    char id[CONTENT_ID_SIZE] = "";
    for (;;) {
        struct query *query =
            db_query(a->store->db,
                     "SELECT s.session FROM booking b JOIN booking_slot s ON s.op = b.op"
                     " WHERE b.ticket = ?1 AND s.session > ?2 ORDER BY s.session LIMIT 1",
                     "ss", ticket, id);
        if (!query_next(query)) {
            return;
        }
        char next[CONTENT_ID_SIZE];
        str_copy(next, sizeof next, query_text(query, 0));
        query_end(query);
        memcpy(id, next, sizeof id);
        if (takes) {
            pool_draw(a, id, "hub", seats, ticket);
        } else {
            pool_give_up(a, id, seats);
            session_promote_later(a, id);
        }
    }
}

/* ---- turns ---- */

static void read_turns(struct application *a, const char *ticket, const char *session,
                       struct turns *turns)
{
    struct query *query =
        db_query(a->store->db,
                 "SELECT turn_s, seats FROM booking WHERE session = ?1 AND ticket <> ?2"
                 " AND turn_s >= 0 AND state IN('booked','checked_in') ORDER BY turn_s, op",
                 "ss", session, ticket);
    while (query_next(query)) {
        turns_take(turns, (int32_t)query_int(query, 0), (int32_t)query_int(query, 1));
    }
}

/* A party that does not fit has no turn, and the verdict records that. Promotions record no turns,
 * so a rebuild tells by this mark whether the hub of that day followed the same rule. */
static int32_t turn_find(struct application *a, const char *ticket, const struct booking_row *row,
                         const struct session_plan *plan)
{
    struct turns turns;
    instant late_s = a->judged_at - plan->starts_at;
    int32_t earliest_s = late_s > 0 && late_s < DAY_S ? (int32_t)late_s : 0;
    turns_begin(&turns, &plan->series->bookable, (int32_t)(plan->ends_at - plan->starts_at));
    read_turns(a, ticket, row->session, &turns);
    int32_t turn_s = turns_choose(&turns, row->seats, row->turn_s, earliest_s);
    if (turn_s != TURN_NONE) {
        return turn_s;
    }
    if (a->store->is_rebuilding && !a->verdict.has_no_turn) {
        return turns_find_emptiest(&turns, earliest_s);
    }
    a->verdict.has_no_turn = true;
    return TURN_NONE;
}

/* Who had one keeps it if they can; what a verdict has told stands, as it does on a slip. */
static void turn_give(struct application *a, const char *ticket, const struct booking_row *row)
{
    struct session_plan plan;
    if (!session_lookup(a->store, row->session, &plan) || plan.series->bookable.turn_s == 0) {
        return;
    }
    bool is_own = (a->kind == OP_BOOK || a->kind == OP_REBOOK) && str_equal(ticket, a->body.ticket);
    instant turn_s = a->verdict.turn_at - plan.starts_at;
    if (!is_own || turn_s < 0 || a->verdict.turn_at >= plan.ends_at) {
        turn_s = turn_find(a, ticket, row, &plan);
    }
    if (is_own) {
        a->verdict.turn_at = turn_s == TURN_NONE ? 0 : plan.starts_at + turn_s;
    }
    db_run(a->store->db, "UPDATE booking SET turn_s = ?2 WHERE ticket = ?1", "si", ticket, turn_s);
}

/* ---- both ---- */

void extent_take(struct application *a, const char *ticket, const struct booking_row *row)
{
    if (row->has_slots) {
        slots_move(a, ticket, row->seats, true);
    }
    turn_give(a, ticket, row);
}

void extent_give_up(struct application *a, const char *ticket, const struct booking_row *row)
{
    if (row->has_slots) {
        slots_move(a, ticket, row->seats, false);
    }
}

static const struct derived_row derived[] = {{"booking_slot", "op, session"}, {0}};
const struct mechanism mechanism_extent = {.derived = derived};
