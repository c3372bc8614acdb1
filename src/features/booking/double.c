#include "features/booking/double.h"

#include "core/store/internal.h"

bool booking_is_double(struct store *store, const char *ticket)
{
    return db_int(store->db, 0,
                  "SELECT 1 FROM booking b JOIN envelope e ON e.op = b.op"
                  " WHERE b.ticket = ?1 AND " BOOKING_IS_DOUBLE,
                  "s", ticket) != 0;
}
