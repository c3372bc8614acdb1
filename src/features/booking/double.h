/* A confidential event accepts a second booking with one phone number, because a refusal would tell
 * a stranger about the first. Staff who may read its bookings see both as a possible double. */
#ifndef FEATURES_BOOKING_DOUBLE_H
#define FEATURES_BOOKING_DOUBLE_H

#include "core/domain/booking_sql.h"
#include "core/store/store.h"

/* Of `booking b` and its `envelope e`: another booking of the session has the same number. A
 * booking that was made for another person is no double. */
#define BOOKING_IS_DOUBLE                                                                          \
    "(b.is_sharer = 0 AND " BOOKING_IS_CURRENT " AND EXISTS (SELECT 1 FROM envelope v"             \
    " JOIN booking o ON o.op = v.op WHERE v.contact = e.contact AND o.session = b.session"         \
    " AND o.op <> b.op AND o.is_sharer = 0 AND o.state IN(" BOOKING_OPEN_STATES                    \
    ", 'checked_in')))"

/* Hub: returns whether that holds for the ticket. */
bool booking_is_double(struct store *store, const char *ticket);

#endif
