/* A manager moves booked sessions to another location, as the staff's list of sessions does. */
#ifndef SYSTEM_SIM_RELOCATIONS_H
#define SYSTEM_SIM_RELOCATIONS_H

#include "world.h"

/* Now and then publishes a new location for one booked session at the hub, which must be up. */
void relocations_act(struct world *world);
void relocations_check(struct world *world);

#endif
