#include "features/requests/outside_ticket.h"

#include "core/store/store.h"
#include "lib/db/db.h"

/* Finds the ticket's station: a request stores a kiosk of its station, and a booking the station
 * itself. */
const struct station *outside_ticket_find_station(struct store *store,
                                                  const struct catalogue *catalogue,
                                                  const char *number)
{
    struct query *query =
        db_query(store_db(store),
                 "SELECT coalesce(k.station, o.body ->> 'station', '') FROM ticket t"
                 " JOIN op o ON o.n = t.op LEFT JOIN kiosk k ON k.id = t.kiosk"
                 " WHERE t.number = ?1 AND (o.body ->> 'via') IS NOT NULL",
                 "s", number);
    if (!query_next(query)) {
        return nullptr;
    }
    const struct station *station = catalogue_find_station(catalogue, query_text(query, 0));
    query_end(query);
    return station;
}
