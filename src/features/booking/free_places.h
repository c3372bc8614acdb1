/* Counts the free places that visitors are told of. That includes the places that the hub has lent
 * to kiosks for offline booking, because it asks for them back before its own run out. Places that
 * it has asked back without getting them are not counted. */
#ifndef FEATURES_BOOKING_FREE_PLACES_H
#define FEATURES_BOOKING_FREE_PLACES_H

#include "core/domain/booking.h"
#include "core/store/store.h"

/* Returns how many of the session's places that are lent to kiosks for offline booking the hub can
 * still ask back. A kiosk knows only their sum, which it keeps in the column `recall` of its copy
 * of the hub's pool of places. */
int32_t free_places_count_lent(struct store *store, const char *session);
/* Returns the seats that are empty because parties came with fewer people than booked, once the
 * session has begun. Staff may give them to people who are there. Nobody at home gets them, since
 * the missing people may only be late. */
int32_t free_places_count_empty(struct store *store, const char *session, instant now);
/* Returns how many of the seats from free_places_count_empty have not been given to anybody yet. */
int32_t free_places_count_spare(struct store *store, const char *session, instant now);
/* Returns how many places of the session are free, given the `facts` that the booking rule uses. An
 * offline kiosk counts only the places that the hub has lent to it. */
int32_t free_places_count(struct store *store, const char *session,
                          const struct booking_facts *facts);

#endif
