#include "features/booking/slip_dates.h"

#include "base/str.h"
#include "core/domain/booking_sql.h"
#include "core/store/internal.h"
#include "core/store/records/query.h"
#include "lib/db/columns.h"

#define DATE_COLUMNS(FIRST, NEXT)                                                                  \
    FIRST(DATE_COLUMN_TICKET, "b.ticket")                                                          \
    NEXT(DATE_COLUMN_SESSION, "b.session")                                                         \
    NEXT(DATE_COLUMN_STATE, BOOKING_SHOWN_WORD)                                                    \
    NEXT(DATE_COLUMN_STARTS_AT, "b.starts_at")                                                     \
    NEXT(DATE_COLUMN_ENDS_AT, "b.ends_at")                                                         \
    NEXT(DATE_COLUMN_TURN_AT, "CASE WHEN b.turn_s >= 0 THEN b.starts_at + b.turn_s ELSE 0 END")    \
    NEXT(DATE_COLUMN_CHANGED_AT, "o.judged_at")                                                    \
    NEXT(DATE_COLUMN_CHANGED_BY, "coalesce(o.body ->> 'helper', o.body ->> 'by', '')")
enum { COLUMNS_NUMBERED(DATE_COLUMNS) };
#define SELECT_DATES "SELECT " COLUMNS_SQL(DATE_COLUMNS)

size_t slip_dates_list(struct store *store, const char *ticket, instant now, struct arena *arena,
                       struct desk_date out[BOOKING_DATES_MAX])
{
    size_t n = 0;
    struct query *query = db_query(
        store->db,
        SELECT_DATES
        " FROM booking b LEFT JOIN op o"
        " ON o.n = (SELECT max(e.turn) FROM ticket_event e WHERE e.ticket = b.ticket) / 1024"
        " WHERE b.state <> 'refused' AND b.op IN " SLIP_OPS_SQL
        " ORDER BY b.starts_at, b.op LIMIT ?2",
        "si", ticket, (int64_t)BOOKING_DATES_MAX);
    while (query_next(query)) {
        out[n++] = (struct desk_date){
            .ticket = arena_strdup(arena, query_text(query, DATE_COLUMN_TICKET)),
            .session = arena_strdup(arena, query_text(query, DATE_COLUMN_SESSION)),
            .status = booking_status_at(query_text(query, DATE_COLUMN_STATE), false,
                                        query_int(query, DATE_COLUMN_ENDS_AT), now),
            .starts_at = query_int(query, DATE_COLUMN_STARTS_AT),
            .ends_at = query_int(query, DATE_COLUMN_ENDS_AT),
            .turn_at = query_int(query, DATE_COLUMN_TURN_AT),
            .changed_at = query_int(query, DATE_COLUMN_CHANGED_AT),
            .is_changed_by_staff = query_text(query, DATE_COLUMN_CHANGED_BY)[0] != '\0'};
    }
    return n;
}

const char *slip_dates_find_meant(struct store *store, const char *ticket, instant now,
                                  struct arena *arena)
{
    struct slip_date dates[BOOKING_DATES_MAX];
    size_t n = query_dates(store, ticket, dates);
    const char *meant = n > 0 ? query_date_meant(dates, n, now)->ticket : ticket;
    for (size_t i = 0; i < n; i++) {
        if (i > 0 && dates[i].ends_at > now && str_equal(dates[i].ticket, ticket)) {
            return ticket;
        }
        if (day_of_instant(dates[i].starts_at) == day_of_instant(now)) {
            meant = dates[i].ticket;
        }
    }
    return arena_strdup(arena, meant);
}

const char *slip_dates_find_number(struct store *store, const char *ticket, struct arena *arena)
{
    struct query *query =
        db_query(store->db, "SELECT lead FROM ticket WHERE number = ?1 LIMIT 1", "s", ticket);
    if (!query_next(query)) {
        return ticket;
    }
    const char *lead = arena_strdup(arena, query_text(query, 0));
    query_end(query);
    return lead;
}
