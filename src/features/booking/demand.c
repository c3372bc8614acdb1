#include "features/booking/demand.h"

#include "core/store/internal.h"

const struct session_demand *demand_read(struct store *store, instant after, struct arena *arena)
{
    struct session_demand *first = NULL, **end = &first;
    struct query *query =
        db_query(store->db,
                 "SELECT s.id, sum(CASE WHEN b.state = 'waiting' THEN 0 ELSE 1 END),"
                 " sum(CASE WHEN b.state = 'waiting' THEN 1 ELSE 0 END),"
                 " sum(CASE WHEN b.state = 'waiting' THEN 0 ELSE b.seats END)"
                 " FROM session s JOIN booking b ON b.session = s.id WHERE s.ends_at > ?1"
                 " AND s.id IN(SELECT session FROM booking WHERE ends_at > ?1)"
                 " AND b.state IN('booked','waiting','provisional') GROUP BY s.id ORDER BY s.id",
                 "i", after);
    while (query_next(query)) {
        *end = arena_alloc(arena, sizeof **end);
        **end = (struct session_demand){.session = arena_strdup(arena, query_text(query, 0)),
                                        .booked = query_int(query, 1),
                                        .waiting = query_int(query, 2),
                                        .seats = query_int(query, 3)};
        end = &(*end)->next;
    }
    return first;
}
