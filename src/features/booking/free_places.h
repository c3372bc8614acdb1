/* The number of free places that people are told. It includes those lent to kiosks, because the hub
 * asks them back before its own run out, but not those that it has asked for in vain. */
#ifndef FEATURES_BOOKING_FREE_PLACES_H
#define FEATURES_BOOKING_FREE_PLACES_H

#include "core/domain/booking.h"
#include "core/store/store.h"

/* Returns the places that the hub can still recall. A kiosk knows only their sum, which it keeps as
 * the `recall` of its copy of the hub's pool. */
int32_t free_places_count_lent(struct store *store, const char *session);
/* Returns the seats that parties have left empty by coming short, once the session has begun. Staff
 * may give them to people who are there. Nobody at home gets them, since the rest may be late. */
int32_t free_places_count_empty(struct store *store, const char *session, instant now);
/* Returns those of them that nobody has been given yet. */
int32_t free_places_count_spare(struct store *store, const char *session, instant now);
/* For a session that takes bookings by these facts. An offline kiosk has only its own pool. */
int32_t free_places_count(struct store *store, const char *session,
                          const struct booking_facts *facts);

#endif
