/* A head gives booked sessions another place, as the list of sessions does. */
#ifndef SYSTEM_SIM_RELOCATIONS_H
#define SYSTEM_SIM_RELOCATIONS_H

#include "world.h"

/* Now and then publishes one new place at the hub, which must be up. */
void relocations_act(struct world *world);
void relocations_check(struct world *world);

#endif
