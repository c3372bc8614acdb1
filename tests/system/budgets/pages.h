/* The staff pages whose database work has a budget. */
#ifndef SYSTEM_BUDGETS_PAGES_H
#define SYSTEM_BUDGETS_PAGES_H

#include "system/budgets/steps.h"
#include "system/recount/life.h"

struct cost {
    const char *name;
    /* Whether the cost may grow with the history, up to a limit that the usual history does not
     * reach. */
    bool may_grow;
    struct steps steps;
};

enum { COSTS_MAX = 32 };

/* Opens each page as the station's manager, and stores its cost in `out`. Returns the number of
 * pages. */
size_t pages_count_steps(struct life *life, struct cost out[COSTS_MAX]);

#endif
