/* Anybody can type anybody's phone number, so no answer may depend on a number's confidential
 * bookings. They count towards no limit of that number, and no such limit refuses them. */
#ifndef FEATURES_BOOKING_CONTACT_LIMITS_H
#define FEATURES_BOOKING_CONTACT_LIMITS_H

#include "core/store/store.h"

/* Returns whether the limits of a phone number apply to this session: its event or room is known,
 * and is not confidential. */
bool contact_limits_apply(struct store *store, const char *session);

#endif
