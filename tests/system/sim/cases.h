/* Residents who are not reached. A curtain, a daily call and a sensor take days to raise an alert,
 * so some histories begin with care files that are two days old. */
#ifndef SYSTEM_SIM_CASES_H
#define SYSTEM_SIM_CASES_H

#include "world.h"

#define CASES_WARDEN "warden" /* the building head's account */

bool cases_are_played(const struct world *world);
/* Enters those days into a new hub. */
void cases_begin(struct world *world);
/* Counts the causes that hold at the hub. After the calm, exactly the alerts must be on a ladder.
 */
void cases_look(struct world *world, bool is_end);

#endif
