/* Tickets that came from a resident's phone, a sensor or another system. The hub issues their
 * ticket numbers, as for those that staff enter, but nobody at the station has seen them being
 * made. */
#ifndef FEATURES_REQUESTS_OUTSIDE_TICKET_H
#define FEATURES_REQUESTS_OUTSIDE_TICKET_H

#include "core/content/catalogue/catalogue.h"

struct store;

/* Returns the station of a ticket that came from a phone, a sensor or another system. Returns NULL
 * if a kiosk or staff made it, the station is no longer in the catalogue, or the store is not the
 * hub's. */
const struct station *outside_ticket_find_station(struct store *store,
                                                  const struct catalogue *catalogue,
                                                  const char *number);

#endif
