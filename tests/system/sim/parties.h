/* Simulates outside repairers and offices, called parties (features/jobs/job.h). Staff pass
 * requests on to them, remind them, take requests back and refer them elsewhere. The parties
 * accept, decline, fall silent and finish, and go on using their job's web link after the job has
 * ended or a restore has lost it. Residents confirm or reopen the work at any kiosk, online or
 * offline. */
#ifndef SYSTEM_SIM_PARTIES_H
#define SYSTEM_SIM_PARTIES_H

#include "world.h"

/* Simulates one action by staff, an outside party or a resident, and schedules the next a little
 * later. */
void parties_act(struct world *world);
/* Checks the rules about outside parties' jobs that hold at any point of a simulation run. */
void parties_look(struct world *world);
/* Checks the rules about outside parties' jobs that hold at the end, once faults have stopped and
 * all has synced. */
void parties_check(struct world *world);

#endif
