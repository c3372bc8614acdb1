/* Staff note what residents say on the phone, while the same residents also use their slips at
 * kiosks. */
#ifndef SYSTEM_SIM_CALLERS_H
#define SYSTEM_SIM_CALLERS_H

#include "world.h"

void callers_act(struct world *world);
/* Checks that no rating entered by staff has replaced the resident's own. */
void callers_check(struct world *world);

#endif
