/* The staff pages that have budgets. */
#ifndef SYSTEM_BUDGETS_PAGES_H
#define SYSTEM_BUDGETS_PAGES_H

#include "system/budgets/steps.h"
#include "system/recount/life.h"

struct cost {
    const char *name;
    bool may_grow; /* up to a limit that the usual history does not reach */
    struct steps steps;
};

enum { COSTS_MAX = 32 };

/* Opens each page as the station's manager. Returns their number. */
size_t pages_count_steps(struct life *life, struct cost out[COSTS_MAX]);

#endif
