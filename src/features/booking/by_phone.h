/* Bookings that residents make on their own phones, and the places that are reserved for the kiosk.
 */
#ifndef FEATURES_BOOKING_BY_PHONE_H
#define FEATURES_BOOKING_BY_PHONE_H

#include "core/domain/booking.h"
#include "core/store/store.h"

/* Adds to the facts that the visitor asks by phone. Only the hub knows what phones have booked. */
void by_phone_gather(struct store *store, const struct bookable *bookable, const char *session,
                     struct booking_facts *facts);

#endif
