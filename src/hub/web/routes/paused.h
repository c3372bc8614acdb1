/* Keeps a browser from repeating a request that has crashed the hub. Browsers repeat requests by
 * themselves: a page refreshes, an error page reloads, and a phone sends a waiting entry again. So
 * a request that has crashed the hub is paused, for that member and that address or entry only,
 * until the member tries the page again or the hub is stopped in order. */
#ifndef HUB_WEB_ROUTES_PAUSED_H
#define HUB_WEB_ROUTES_PAUSED_H

#include "hub/web/counter_private.h"

#define PAUSED_RETRY "/retry"

/* Names the route's pattern for a crash report. Returns true if it has answered in its place. */
bool paused_intercept(struct turn *turn, const char *pattern);
turn_handler paused_take_retry;

#endif
