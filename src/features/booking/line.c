/* Allocates the free places of a bookable session: first to the parties on the waiting list, in
 * their order, and then to the party that is booking. */
#include "base/str.h"
#include "core/domain/booking_sql.h"
#include "features/booking/absence_hold.h"
#include "features/booking/by_phone.h"
#include "features/booking/free_places.h"
#include "features/booking/free_turns.h"
#include "features/booking/places.h"

/* The parties that move from a session's waiting list to a confirmed place. One operation's result
 * can name at most VERDICT_PROMOTED_MAX of them; a later operation promotes any others. */
struct served {
    struct served_party {
        char ticket[TICKET_SIZE];
        int32_t seats;
        instant turn_at;
        bool is_by_phone;
    } all[VERDICT_PROMOTED_MAX];
    int32_t n;
};

instant line_find_now(const struct application *a, bool is_there)
{
    return !is_there && a->context != nullptr && a->context->arrived_at > a->judged_at
               ? a->context->arrived_at
               : a->judged_at;
}

/* Reads how many places and which time slots of the session can be given to parties on the waiting
 * list. The places of the ticket `leaving`, which is being given up, count as free. */
static void gather_free(struct store *store, const char *session, const char *leaving, instant now,
                        struct booking_facts *facts, struct turns *turns)
{
    struct session_plan plan;
    *facts = (struct booking_facts){.phone_left = INT32_MAX};
    *turns = (struct turns){.n = 0};
    facts->pool_left =
        pool_balance(store, session, "hub", 0) - absence_count_held(store, session, now) +
        (int32_t)db_int(store->db, 0,
                        "SELECT seats FROM booking b WHERE ticket = ?1 AND " BOOKING_HAS_PLACE, "s",
                        leaving);
    if (facts->pool_left > 0 && session_lookup(store, session, &plan)) {
        const struct bookable *bookable = &plan.series->bookable;
        booking_facts_of_session(bookable, plan.starts_at, plan.ends_at, facts);
        by_phone_gather(store, bookable, session, leaving, facts);
        free_turns_read(store, session, bookable, facts, leaving, now, turns);
        facts->pool_left = now < plan.ends_at ? facts->pool_left : 0;
    }
}

/* Lists the parties on the session's waiting list that fit into the free places, in booking order.
 * `asking` is the ticket that the current operation is about, and is never listed. If `is_leaving`
 * is set, that ticket's places count as free. */
static void serve(struct store *store, const char *session, const char *asking, bool is_leaving,
                  instant now, struct served *out)
{
    struct booking_facts facts;
    struct turns turns;
    out->n = 0;
    if (db_int(store->db, 0, "SELECT waiting_parties FROM session WHERE id = ?1", "s", session) ==
        0) {
        return;
    }
    gather_free(store, session, is_leaving ? asking : "", now, &facts, &turns);
    struct query *query =
        db_query(store->db,
                 "SELECT b.ticket, b.seats, CASE WHEN " BY_PHONE_SQL " THEN 1 ELSE 0 END"
                 " FROM booking b JOIN op o ON o.n = b.op WHERE b.session = ?1"
                 " AND b.state = 'waiting' AND b.ticket <> ?2 ORDER BY b.op",
                 "ss", session, asking);
    while (out->n < VERDICT_PROMOTED_MAX && query_next(query)) {
        struct served_party party = {.seats = (int32_t)query_int(query, 1),
                                     .is_by_phone = query_int(query, 2) != 0};
        facts.is_by_phone = party.is_by_phone;
        free_turns_limit(&turns, now, &facts);
        if (!booking_fit(&facts, party.seats)) {
            continue;
        }
        if (facts.has_turns) {
            int32_t turn_s = turns_give(&turns, party.seats, 0, now - facts.starts_at, false);
            turns_take(&turns, turn_s, party.seats);
            party.turn_at = facts.starts_at + turn_s;
        }
        facts.pool_left -= party.seats;
        facts.phone_left -= party.is_by_phone ? party.seats : 0;
        str_copy(party.ticket, sizeof party.ticket, query_text(query, 0));
        out->all[out->n++] = party;
    }
    query_end(query);
}

bool line_can_move(struct store *store, const char *session, instant now)
{
    struct served served;
    serve(store, session, "", false, now, &served);
    return served.n > 0;
}

void promote_waiting(struct application *a, const char *session)
{
    struct served served;
    serve(a->store, session, a->body.ticket, true, line_find_now(a, false), &served);
    a->verdict.promoted_count = served.n;
    for (int32_t i = 0; i < served.n; i++) {
        str_copy(a->verdict.promoted[i], TICKET_SIZE, served.all[i].ticket);
        a->verdict.promoted_at[i] = served.all[i].turn_at;
    }
}

/* On the hub, sets `facts` and the time slots in `turns` to the places that remain for a new
 * booking after the waiting list has had its share. Places may have become free a moment ago,
 * before the waiting parties were promoted, and the new booking must not jump that queue. */
void line_gather(struct application *a, const char *session, struct booking_facts *facts,
                 struct turns *turns)
{
    struct session_plan plan;
    struct served served = {.n = 0};
    instant now = line_find_now(a, facts->is_there);
    turns->n = 0;
    if (!is_hub(a->store) || !session_lookup(a->store, session, &plan)) {
        return;
    }
    const struct bookable *bookable = &plan.series->bookable;
    if (facts_is_by_phone(a)) {
        by_phone_gather(a->store, bookable, session, a->body.ticket, facts);
    }
    free_turns_read(a->store, session, bookable, facts, a->body.ticket, now, turns);
    if (facts->waiting_parties > 0) {
        serve(a->store, session, a->body.ticket, false, line_find_now(a, false), &served);
    }
    for (const struct served_party *one = served.all; one < served.all + served.n; one++) {
        facts->pool_left -= one->seats;
        facts->phone_left -= one->is_by_phone ? one->seats : 0;
        facts->waiting_seats -= one->seats;
        facts->waiting_parties--;
        if (one->turn_at != 0) {
            turns_take(turns, (int32_t)(one->turn_at - plan.starts_at), one->seats);
        }
    }
    if (served.n == VERDICT_PROMOTED_MAX && facts->waiting_parties > 0) {
        facts->pool_left = facts->pool_left < 0 ? facts->pool_left : 0;
    }
    if (facts->is_there && !plan.series->is_room) {
        facts->pool_left += free_places_count_empty(a->store, session, now);
    }
    free_turns_limit(turns, now, facts);
}

instant line_find_turn(const struct application *a, const struct booking_facts *facts,
                       const struct turns *turns, int32_t seats, instant wanted_at)
{
    if (!facts->has_turns) {
        return 0;
    }
    instant wanted_s = wanted_at > facts->starts_at ? wanted_at - facts->starts_at : 0;
    instant late_s = line_find_now(a, facts->is_there) - facts->starts_at;
    int32_t turn_s = turns_give(turns, seats, wanted_s, late_s, facts->is_there);
    return turn_s != TURN_NONE ? facts->starts_at + turn_s : 0;
}
