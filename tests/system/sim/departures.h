/* Temporary staff who take requests and then leave. Some of what they settled is reopened later. */
#ifndef SYSTEM_SIM_DEPARTURES_H
#define SYSTEM_SIM_DEPARTURES_H

#include "world.h"

/* Simulates one action: a temporary staff member is hired, works on a request, or leaves. The hub
 * must be up. */
void departures_act(struct world *world);
/* Checks at the end, once all has synced, that no open request belongs to a member who has left. */
void departures_check(struct world *world);

#endif
