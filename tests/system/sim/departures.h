/* Temporary staff who take requests and then leave. Some of what they settled is reopened later. */
#ifndef SYSTEM_SIM_DEPARTURES_H
#define SYSTEM_SIM_DEPARTURES_H

#include "world.h"

/* A temporary officer is hired, moves a request, or leaves. The hub must be up. */
void departures_act(struct world *world);
/* After the calm: no open request belongs to somebody who has left. */
void departures_check(struct world *world);

#endif
