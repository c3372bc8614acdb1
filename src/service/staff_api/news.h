/* Whether anything has happened that staff of a station may see. Every open staff web page asks
 * this each second, so it reads only the end of the log. */
#ifndef SERVICE_STAFF_API_NEWS_H
#define SERVICE_STAFF_API_NEWS_H

#include <stdbool.h>
#include <stdint.h>

#include "core/store/store.h"

/* The number of the last op that has arrived, or 0. */
int64_t news_last(struct store *store);
/* Whether a later op than `after` may concern the station; "" means any station. The ops of other
 * stations' kiosks do not, except alarms, which ring at neighbouring stations too. Nor does the
 * record of who has read what, or else pages would keep refreshing each other. */
bool news_since(struct store *store, const char *station, int64_t after);

#endif
