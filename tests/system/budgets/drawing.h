/* Measures the SQL statements of the kiosk's drawing thread. A kiosk with a hub forgets records
 * that have been over for 45 days (tests/core/store/test_growth.c), but one that is its own hub
 * holds the whole history. */
#ifndef SYSTEM_BUDGETS_DRAWING_H
#define SYSTEM_BUDGETS_DRAWING_H

#include "system/budgets/steps.h"
#include "system/recount/life.h"

/* Returns the simulated time at which the scripted tour of all screens begins. The generated
 * histories of the station must end at that time. */
instant drawing_find_start(void);
/* Plays the tour of all screens on a kiosk that is its own hub, and runs each statement of its
 * drawing thread on the short and the long history. A check fails for each statement whose cost
 * grows with the history. */
void drawing_check(struct life *const lives[HISTORIES]);
/* Opens the page of a neighbourhood area (grid) from the home screen of a kiosk that is its own
 * hub. Returns how many texts the layout measured, which is most of its work. */
int64_t drawing_open_grid(struct life *life, struct steps *steps);

#endif
