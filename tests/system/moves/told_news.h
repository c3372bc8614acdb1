/* The invariants about news. The test keeps what each holder knows from her looks, the rows that
 * staff read to her and her texts, and compares it with her page:
 *
 *   Each difference that needs a call is in a sent text, or in a row once it is due.
 *   Each text and row has a difference behind it, and names only her own time and state.
 *   A reply stays unfolded and listed until she looks or is told, whoever else looks. */
#ifndef SYSTEM_MOVES_TOLD_NEWS_H
#define SYSTEM_MOVES_TOLD_NEWS_H

#include "system/moves/told.h"

/* Plays a random sequence of actions on bookings if told->seed is even, and on requests if it is
 * odd. */
void told_news_play(struct told *told);

#endif
