/* Alarms, wishes and care files. A history is about one of them, by its seed: spread over all three
 * its few acts would seldom meet. */
#ifndef SYSTEM_SIM_COMMUNITY_H
#define SYSTEM_SIM_COMMUNITY_H

#include "world.h"

/* Something happens at some terminal or at the counter; the next a little later. */
void community_act(struct world *world);
/* After the calm: what must hold of them in the hub's books. Counts what the history had. */
void community_check(struct world *world, int64_t tally[TALLY_COUNT]);

#endif
