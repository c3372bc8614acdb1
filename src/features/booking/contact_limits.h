/* Keeps confidential bookings out of the limits on bookings per phone number. Anybody can type
 * anybody's phone number, so no verdict may reveal such a booking: it counts towards no limit, and
 * no such limit refuses it. */
#ifndef FEATURES_BOOKING_CONTACT_LIMITS_H
#define FEATURES_BOOKING_CONTACT_LIMITS_H

#include "core/store/store.h"

/* Returns whether the limits on bookings per phone number apply to this session: its event or room
 * is known, and is not confidential. */
bool contact_limits_apply(struct store *store, const char *session);

#endif
