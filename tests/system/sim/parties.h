/* Outside parties (features/jobs/job.h). Staff pass requests on, remind, take back and refer. The
 * parties accept, decline, fall silent and finish, and go on using their links after the job has
 * ended or a restore has lost it. Residents answer at any kiosk, with or without a line. */
#ifndef SYSTEM_SIM_PARTIES_H
#define SYSTEM_SIM_PARTIES_H

#include "world.h"

/* Somebody takes a step; the next comes a little later. */
void parties_act(struct world *world);
/* These hold at any time. */
void parties_look(struct world *world);
/* After the calm. */
void parties_check(struct world *world);

#endif
