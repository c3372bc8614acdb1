/* Finds the bookings that belong to a confirmed phone number. */
#ifndef SERVICE_PUBLIC_OWN_BOOKINGS_H
#define SERVICE_PUBLIC_OWN_BOOKINGS_H

#include "core/content/catalogue/catalogue.h"
#include "core/store/store.h"

struct own_booking {
    const char *lead;   /* the ticket number on the booking's slip */
    const char *ticket; /* the ticket of this one date */
    const char *state;  /* a booking_status_word */
    struct text title;
    const char *session;
    instant starts_at, ends_at;
    int32_t seats;
    instant turn_at; /* the holder's time slot, or 0 if there is none */
    struct own_booking *next;
};

/* Returns the booked, waiting and cancelled dates that are not over, sorted by start, in the arena.
 * Confidential ones are silently left out. Returns NULL if there are none. */
struct own_booking *own_bookings_find(struct store *store, const unsigned char contact[HASH_SIZE],
                                      instant now, struct arena *arena);

#endif
