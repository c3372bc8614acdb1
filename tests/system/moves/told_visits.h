/* Random sequences of actions in which staff agree on home visits with residents, hand their work
 * over and leave the station. */
#ifndef SYSTEM_MOVES_TOLD_VISITS_H
#define SYSTEM_MOVES_TOLD_VISITS_H

#include "system/moves/told.h"

/* Plays the random sequence of moves for told->seed at an open station, and checks the rules after
 * every move. */
void told_visits_play(struct told *told);

#endif
