/* A manager merges two entries of the residents' register at the hub, while kiosks go on noting
 * visits to both. */
#ifndef SYSTEM_SIM_NAMESAKES_H
#define SYSTEM_SIM_NAMESAKES_H

#include "world.h"

/* Now and then makes one merge at the hub, which must be up. */
void namesakes_act(struct world *world);
void namesakes_check(struct world *world);

#endif
