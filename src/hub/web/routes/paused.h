/* Keeps a browser from repeating a request that has crashed the hub. Browsers repeat requests by
 * themselves: a page refreshes, an error page reloads, and a phone resends a queued form. So such a
 * request is paused (refused), for that staff member and that URL or form only, until the member
 * retries the page or the hub is shut down cleanly. */
#ifndef HUB_WEB_ROUTES_PAUSED_H
#define HUB_WEB_ROUTES_PAUSED_H

#include "hub/web/counter_private.h"

#define PAUSED_RETRY "/retry"

/* Records the route's pattern for a crash report. If this request has crashed the hub before, sets
 * a response that says so and returns true; the route must then not run. */
bool paused_intercept(struct turn *turn, const char *pattern);
turn_handler paused_take_retry;

#endif
