/* Simulates hazard reports that other people join, and concerns, which are requests whose deadlines
 * and results are public. Both are requests, so the simulation's other actors take, close, withdraw
 * and reopen them. */
#ifndef SYSTEM_SIM_SIGHTINGS_H
#define SYSTEM_SIM_SIGHTINGS_H

#include "world.h"

/* A rider reports a hazard, or joins one that the kiosk shows. */
void sightings_act(struct world *world);
/* At the end, once all has synced, compares the hub's tables, and the summaries of hazards and
 * concerns on every kiosk, with the accepted ops. */
void sightings_check(struct world *world);

#endif
