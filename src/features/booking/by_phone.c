#include "features/booking/by_phone.h"

#include "base/str.h"
#include "core/domain/booking_sql.h"
#include "core/store/internal.h"
#include "features/booking/collect.h"

static int32_t count_seats(struct store *store, const char *session, const char *changed)
{
    return (int32_t)db_int(store->db, 0,
                           "SELECT coalesce(sum(b.seats), 0) FROM booking b JOIN op o ON o.n = b.op"
                           " WHERE b.session = ?1 AND b.ticket <> ?2 AND " BOOKING_HAS_PLACE
                           " AND " BY_PHONE_SQL,
                           "ss", session, changed);
}

void by_phone_gather(struct store *store, const struct bookable *bookable, const char *session,
                     const char *changed, struct booking_facts *facts)
{
    booking_facts_of_phone(
        bookable, bookable->kiosk_places > 0 ? count_seats(store, session, changed) : 0, facts);
}

static instant find_date(struct store *store, struct query *row)
{
    struct session_plan plan;
    if (query_int(row, 2) != 0) {
        return query_int(row, 2);
    }
    if (catalogue_find_session(store_catalogue(store), query_text(row, 3), &plan)) {
        return plan.starts_at;
    }
    return query_int(row, 6);
}

size_t by_phone_list_changes(struct store *store, const char *ticket, struct arena *arena,
                             struct phone_change **out)
{
    constexpr int CHANGES_MAX = 100;
    struct phone_change *all = arena_array(arena, CHANGES_MAX, sizeof *all);
    size_t first = CHANGES_MAX;
    struct query *row = db_query(
        store->db,
        "SELECT o.kind, o.judged_at, CAST(o.data ->> 'turn_at' AS INTEGER), o.body ->> 'session',"
        " CAST(o.body ->> 'seats' AS INTEGER), o.body ->> 'who', " BOOKING_OWN_TIME
        " FROM op o LEFT JOIN booking b ON b.ticket = o.ticket WHERE o.n IN"
        " (SELECT e.turn / 1024 FROM ticket t JOIN ticket_event e ON e.ticket = t.number"
        "   WHERE t.op IN " SLIP_OPS_SQL " AND e.kind IN('cancel', 'rebook', 'accept')"
        "  UNION SELECT op FROM typed_text WHERE record IN " SLIP_OPS_SQL
        "  UNION SELECT op FROM named WHERE lead = (SELECT lead FROM ticket WHERE number = ?1 LIMIT 1))"
        " AND o.body ->> 'via' = 'phone' AND o.code = 'accepted' AND o.kind <> 'book'"
        " ORDER BY o.n DESC LIMIT ?2",
        "si", ticket, (int64_t)CHANGES_MAX);
    while (query_next(row)) {
        const char *who = query_text(row, 5);
        all[--first] =
            (struct phone_change){.kind = (enum op_kind)op_kind_parse(query_text(row, 0)),
                                  .at = query_int(row, 1),
                                  .date_at = find_date(store, row),
                                  .seats = (int32_t)query_int(row, 4),
                                  .is_number = str_equal(who, "phone"),
                                  .is_adult = !str_starts(who, NAMED_CHILD)};
    }
    *out = all + first;
    return CHANGES_MAX - first;
}
