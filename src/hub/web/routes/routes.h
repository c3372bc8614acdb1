/* Lists the addresses of the staff web page, so that a caller can try each of them. */
#ifndef HUB_WEB_ROUTES_ROUTES_H
#define HUB_WEB_ROUTES_ROUTES_H

#include <stddef.h>

/* The i-th address after COUNTER_ROOT, in which a final * fits anything. NULL: there are no more.
 */
const char *routes_find_path(size_t i);

#endif
