/* Lists the route paths of the staff website, so that a caller can try each of them. */
#ifndef HUB_WEB_ROUTES_ROUTES_H
#define HUB_WEB_ROUTES_ROUTES_H

#include <stddef.h>

/* Returns the path of route `i`, the part after COUNTER_ROOT, or NULL if there are no more routes.
 * A final * matches anything. */
const char *routes_find_path(size_t i);

#endif
