/* A confidential event accepts a second booking with the same phone number, because a refusal would
 * tell a stranger about the first. Staff who may read its bookings see both marked as possible
 * duplicates. */
#ifndef FEATURES_BOOKING_DOUBLE_H
#define FEATURES_BOOKING_DOUBLE_H

#include "core/domain/booking_sql.h"
#include "core/store/store.h"

/* SQL about `booking b` and its `envelope e`: another booking of the session has the same phone
 * number. A booking that was made for another person does not count. */
#define BOOKING_IS_DOUBLE                                                                          \
    "(b.is_sharer = 0 AND " BOOKING_IS_CURRENT " AND EXISTS (SELECT 1 FROM envelope v"             \
    " JOIN booking o ON o.op = v.op WHERE v.contact = e.contact AND o.session = b.session"         \
    " AND o.op <> b.op AND o.is_sharer = 0 AND o.state IN(" BOOKING_OPEN_STATES                    \
    ", 'checked_in')))"

/* Returns, on the hub, whether another booking of the ticket's session has the same phone
 * number. */
bool booking_is_double(struct store *store, const char *ticket);

#endif
