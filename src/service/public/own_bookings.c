#include "service/public/own_bookings.h"

#include "core/domain/booking_sql.h"
#include "core/store/internal.h"
#include "core/store/records/retired.h"
#include "lib/db/columns.h"

#define OWN_COLUMNS(FIRST, NEXT)                                                                   \
    FIRST(OWN_COLUMN_LEAD, "t.lead")                                                               \
    NEXT(OWN_COLUMN_TICKET, "b.ticket")                                                            \
    NEXT(OWN_COLUMN_STATE, BOOKING_SHOWN_WORD)                                                     \
    NEXT(OWN_COLUMN_PROGRAMME, "b.programme")                                                      \
    NEXT(OWN_COLUMN_STARTS_AT, "b.starts_at")                                                      \
    NEXT(OWN_COLUMN_ENDS_AT, "b.ends_at")                                                          \
    NEXT(OWN_COLUMN_TURN_AT, "CASE WHEN b.turn_s >= 0 AND " BOOKING_HAS_PLACE                      \
                             " THEN b.starts_at + b.turn_s ELSE 0 END")                            \
    NEXT(OWN_COLUMN_SESSION, "b.session")                                                          \
    NEXT(OWN_COLUMN_SEATS, "b.seats")
enum { COLUMNS_NUMBERED(OWN_COLUMNS) };
#define SELECT_OWN_COLUMNS "SELECT " COLUMNS_SQL(OWN_COLUMNS)

struct own_booking *own_bookings_find(struct store *store, const unsigned char contact[HASH_SIZE],
                                      instant now, struct arena *arena)
{
    struct own_booking *first = nullptr, **end = &first;
    struct query *query = db_query(
        store->db,
        SELECT_OWN_COLUMNS
        " FROM envelope v JOIN booking b ON b.op = v.op JOIN ticket t ON t.op = b.op"
        " WHERE v.contact = ?1 AND b.ends_at > ?2"
        " AND (" BOOKING_IS_CURRENT "  OR " BOOKING_WAS_CALLED_OFF ") ORDER BY b.starts_at, b.op",
        "bi", contact, (size_t)HASH_SIZE, now);
    while (query_next(query)) {
        const char *programme = query_text(query, OWN_COLUMN_PROGRAMME);
        if (retired_is_discreet(store, false, programme)) {
            continue;
        }
        *end = arena_alloc(arena, sizeof **end);
        **end = (struct own_booking){
            .lead = arena_strdup(arena, query_text(query, OWN_COLUMN_LEAD)),
            .ticket = arena_strdup(arena, query_text(query, OWN_COLUMN_TICKET)),
            .state = arena_strdup(arena, query_text(query, OWN_COLUMN_STATE)),
            .title = retired_find_title(store, false, programme, arena),
            .starts_at = query_int(query, OWN_COLUMN_STARTS_AT),
            .ends_at = query_int(query, OWN_COLUMN_ENDS_AT),
            .turn_at = query_int(query, OWN_COLUMN_TURN_AT),
            .session = arena_strdup(arena, query_text(query, OWN_COLUMN_SESSION)),
            .seats = (int32_t)query_int(query, OWN_COLUMN_SEATS)};
        end = &(*end)->next;
    }
    return first;
}
