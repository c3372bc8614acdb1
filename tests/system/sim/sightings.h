/* Hazard reports that others join, and concerns, whose deadlines are counted in public. Both are
 * requests, so the other actors take, close, withdraw and reopen them. */
#ifndef SYSTEM_SIM_SIGHTINGS_H
#define SYSTEM_SIM_SIGHTINGS_H

#include "world.h"

/* A rider reports a hazard, or joins one that the kiosk shows. */
void sightings_act(struct world *world);
/* After the calm: compares the hub's tables and every kiosk's boards with the accepted ops. */
void sightings_check(struct world *world);

#endif
