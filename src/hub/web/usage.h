/* Finds the features for which a station has content, which decide the pages and cards that its
 * staff see. */
#ifndef HUB_WEB_USAGE_H
#define HUB_WEB_USAGE_H

#include "core/content/catalogue/catalogue.h"

enum usage {
    USES_BOOKINGS = 1,
    USES_QUEUES = 2,
    USES_CHECK_INS = 4,
    USES_STOCK = 8,
    USES_AMENITIES = 16,
    USES_GRIDS = 32,
    USES_ESTATES = 64,
    USES_ROTA = 128,
    USES_ROOMS = 256,
};

/* Returns a set of enum usage. It reads no database. The catalogue may be NULL. */
unsigned usage_find(const struct catalogue *catalogue, const char *station);

#endif
