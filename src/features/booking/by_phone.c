#include "features/booking/by_phone.h"

#include "core/domain/booking_sql.h"
#include "core/store/internal.h"

static int32_t count_seats(struct store *store, const char *session)
{
    return (int32_t)db_int(store->db, 0,
                           "SELECT coalesce(sum(b.seats), 0) FROM booking b JOIN op o ON o.n = b.op"
                           " WHERE b.session = ?1 AND " BOOKING_IS_CURRENT
                           " AND o.body ->> 'via' = 'phone'",
                           "s", session);
}

void by_phone_gather(struct store *store, const struct bookable *bookable, const char *session,
                     struct booking_facts *facts)
{
    booking_facts_of_phone(bookable, bookable->kiosk_places > 0 ? count_seats(store, session) : 0,
                           facts);
}
