#include "hub/route_table.h"

/* The line X(NAME) expects `const struct route NAME_routes[]` in the folder of that part. */
#define ROUTE_LISTS(X) X(api) X(job) X(sensors) X(report) X(lowercase_links) X(station) X(ticket)

#define DECLARE(name) extern const struct route name##_routes[];
ROUTE_LISTS(DECLARE)

#define LIST(name) name##_routes,
const struct route *const route_table[] = {ROUTE_LISTS(LIST) nullptr};
