/* Stock and loans, worked out anew from what people said, in the order in which it happened. */
#ifndef SYSTEM_SIM_CHECKER_THINGS_H
#define SYSTEM_SIM_CHECKER_THINGS_H

#include "world.h"

/* After the calm, when everything was sent. */
void checker_things(struct world *world);

#endif
