/* Random sequences of actions on a wish on the public board, and on neighbours' offers (claims) to
 * fulfil it. */
#ifndef SYSTEM_MOVES_TOLD_WISHES_H
#define SYSTEM_MOVES_TOLD_WISHES_H

#include "system/moves/told.h"

/* Plays the random sequence of moves for told->seed at an open station, and checks the rules after
 * every move. */
void told_wishes_play(struct told *told);

#endif
