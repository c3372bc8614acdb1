/* Finds out whether anything has happened that a station's open staff pages should show. It reads
 * only the end of the op log. */
#ifndef SERVICE_STAFF_API_NEWS_H
#define SERVICE_STAFF_API_NEWS_H

#include <stdint.h>

#include "core/store/store.h"

/* Returns the sequence number of the last op that has arrived, or 0. */
int64_t news_last(struct store *store);
/* Whether a later op than `after` may concern the station; "" means any station. An op concerns the
 * stations of its kiosk, its ticket, its session and the members whom it names. */
bool news_since(struct store *store, const char *station, int64_t after);
/* Whether a later op than `after` may have changed a ticket that existed then. */
bool news_may_change_tickets(struct store *store, int64_t after);

#endif
