/* Visitors scan their slips around the start of a session, at any kiosk and whether or not it is
 * online, and say how many of their party came. */
#ifndef SYSTEM_SIM_SCANS_H
#define SYSTEM_SIM_SCANS_H

#include "world.h"

void scans_act(struct world *world, struct kiosk_node *kiosk, struct rng *rng);
/* Checks at the end that each scan made in time has checked its booking in, and that no other scan
 * has. */
void scans_check(struct world *world, struct db *db);

#endif
