#include "features/booking/free_places.h"

#include "features/booking/places.h"

int32_t free_places_count_lent(struct store *store, const char *session)
{
    if (!is_hub(store)) {
        return (int32_t)db_int(store->db, 0,
                               "SELECT recall FROM pool WHERE session = ?1 AND owner = 'hub'", "s",
                               session);
    }
    return (int32_t)db_int(store->db, 0,
                           "SELECT coalesce(sum(granted - returned - drawn), 0) FROM pool"
                           " WHERE session = ?1 AND owner <> 'hub' AND recall = 0",
                           "s", session);
}

int32_t free_places_count_empty(struct store *store, const char *session, instant now)
{
    struct query *query =
        db_query(store->db,
                 "SELECT coalesce(sum(seats - came), 0), coalesce(max(starts_at), 0) FROM booking"
                 " WHERE session = ?1 AND state = 'checked_in' AND came > 0",
                 "s", session);
    bool has_begun = query_next(query) && query_int(query, 1) <= now;
    int32_t seats = has_begun ? (int32_t)query_int(query, 0) : 0;
    query_end(query);
    return seats;
}

/* Empty seats that are already given away show as a negative balance of the hub's pool of places,
 * because each was booked twice. */
int32_t free_places_count_spare(struct store *store, const char *session, instant now)
{
    int32_t empty = free_places_count_empty(store, session, now);
    int32_t balance = empty > 0 ? pool_balance(store, session, "hub", 0) : 0;
    if (balance >= 0) {
        return empty;
    }
    return empty + balance > 0 ? empty + balance : 0;
}

int32_t free_places_count(struct store *store, const char *session,
                          const struct booking_facts *facts)
{
    int32_t places =
        facts->pool_left + (facts->is_drawn_on_hub ? free_places_count_lent(store, session) : 0);
    return facts->is_by_phone && facts->phone_left < places ? facts->phone_left : places;
}
