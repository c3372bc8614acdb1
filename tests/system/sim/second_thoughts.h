/* Texts and photos that are added and taken away again: an officer writes a concern's public
 * sentence, a manager strikes it or a step's note, and a resident sends a photo and removes it. */
#ifndef SYSTEM_SIM_SECOND_THOUGHTS_H
#define SYSTEM_SIM_SECOND_THOUGHTS_H

#include "world.h"

/* The hub must be up. */
void second_thoughts_act(struct world *world, struct rng *rng);
/* After the calm. */
void second_thoughts_check(struct world *world);

#endif
