/* The lists of routes that folders have added to the hub (hub/route/route.h). */
#ifndef HUB_ROUTE_TABLE_H
#define HUB_ROUTE_TABLE_H

#include "hub/route/route.h"

/* Pointers to the hub's lists of routes, ending with NULL. */
extern const struct route *const route_table[];

#endif
