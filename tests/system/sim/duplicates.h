/* Staff merge requests, and change their kinds and answers. */
#ifndef SYSTEM_SIM_DUPLICATES_H
#define SYSTEM_SIM_DUPLICATES_H

#include "world.h"

void duplicates_act(struct world *world);
/* Checks that a merged request follows the state of its lead request, unless its own resident has
 * withdrawn or confirmed it. */
void duplicates_check(struct world *world);

#endif
