/* The lists of routes that folders have added to the hub (hub/route/route.h). */
#ifndef HUB_ROUTE_TABLE_H
#define HUB_ROUTE_TABLE_H

#include "hub/route/route.h"

/* NULL ends it. */
extern const struct route *const route_table[];

#endif
