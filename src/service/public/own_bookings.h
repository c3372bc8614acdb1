/* The bookings to which a confirmed phone number leads. */
#ifndef SERVICE_PUBLIC_OWN_BOOKINGS_H
#define SERVICE_PUBLIC_OWN_BOOKINGS_H

#include "core/content/catalogue/catalogue.h"
#include "core/store/store.h"

struct own_booking {
    const char *lead;   /* the number of its slip */
    const char *ticket; /* of this date */
    const char *state;  /* a booking_status_word */
    struct text title;
    const char *session;
    instant starts_at, ends_at;
    int32_t seats;
    instant turn_at; /* 0: the holder has no time of her own */
    struct own_booking *next;
};

/* The dates that hold, wait or were called off and that are not over, by their start, in the arena.
 * Confidential ones are left out without a trace. NULL: there are none. */
struct own_booking *own_bookings_find(struct store *store, const unsigned char contact[HASH_SIZE],
                                      instant now, struct arena *arena);

#endif
