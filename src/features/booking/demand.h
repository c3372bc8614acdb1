/* How many parties hold a place in each coming session, or wait for one. The studio uses this to
 * say whom a change of the content would affect. Only the hub knows all bookings. */
#ifndef FEATURES_BOOKING_DEMAND_H
#define FEATURES_BOOKING_DEMAND_H

#include "core/store/store.h"

struct session_demand {
    const char *session;
    int64_t booked, waiting; /* parties */
    int64_t seats;           /* of the booked parties */
    struct session_demand *next;
};
/* Reads the sessions that end after that time and have an open booking into the arena, in the order
 * of their ids. Returns NULL if there is none. */
const struct session_demand *demand_read(struct store *store, instant after, struct arena *arena);

#endif
