/* Simulates smoke detectors whose IoT platform delivers reports twice and late, and checks the
 * resulting alarms. */
#ifndef SYSTEM_SIM_SENSORS_H
#define SYSTEM_SIM_SENSORS_H

#include "world.h"

/* Now and then makes a smoke detector report. The operator registers the detector first if the hub
 * does not know it. */
void sensors_act(struct world *world);
/* Checks that the hub accepted every sensor report, and that no fire raised two alarms. Call it
 * when the simulation has become quiet. */
void sensors_check(struct world *world, struct db *db);

#endif
