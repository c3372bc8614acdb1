/* Simulates texts and photos that are added and taken away again. A community worker writes the
 * public description of a request, a manager deletes it or a note in the request's history, and a
 * resident sends a photo and removes it. */
#ifndef SYSTEM_SIM_SECOND_THOUGHTS_H
#define SYSTEM_SIM_SECOND_THOUGHTS_H

#include "world.h"

/* Adds or removes one text or photo. The hub must be up. */
void second_thoughts_act(struct world *world, struct rng *rng);
/* Checks the removed texts and photos at the end, once faults have stopped and all has synced. */
void second_thoughts_check(struct world *world);

#endif
