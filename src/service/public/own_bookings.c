#include "service/public/own_bookings.h"

#include "core/domain/booking_sql.h"
#include "core/store/internal.h"
#include "core/store/records/retired.h"

struct own_booking *own_bookings_find(struct store *store, const unsigned char contact[HASH_SIZE],
                                      instant now, struct arena *arena)
{
    struct own_booking *first = NULL, **end = &first;
    struct query *query = db_query(
        store->db,
        "SELECT t.lead, b.ticket, " BOOKING_SHOWN_WORD ","
        " b.programme, b.starts_at, b.ends_at,"
        " CASE WHEN b.turn_s >= 0 AND " BOOKING_HAS_PLACE " THEN b.starts_at + b.turn_s ELSE 0 END,"
        " b.session, b.seats"
        " FROM envelope v JOIN booking b ON b.op = v.op JOIN ticket t ON t.op = b.op"
        " WHERE v.contact = ?1 AND b.ends_at > ?2"
        " AND (" BOOKING_IS_CURRENT "  OR " BOOKING_WAS_CALLED_OFF ") ORDER BY b.starts_at, b.op",
        "bi", contact, (size_t)HASH_SIZE, now);
    while (query_next(query)) {
        const char *programme = query_text(query, 3);
        if (retired_is_discreet(store, false, programme)) {
            continue;
        }
        *end = arena_alloc(arena, sizeof **end);
        **end = (struct own_booking){.lead = arena_strdup(arena, query_text(query, 0)),
                                     .ticket = arena_strdup(arena, query_text(query, 1)),
                                     .state = arena_strdup(arena, query_text(query, 2)),
                                     .title = retired_find_title(store, false, programme, arena),
                                     .starts_at = query_int(query, 4),
                                     .ends_at = query_int(query, 5),
                                     .turn_at = query_int(query, 6),
                                     .session = arena_strdup(arena, query_text(query, 7)),
                                     .seats = (int32_t)query_int(query, 8)};
        end = &(*end)->next;
    }
    return first;
}
