/* The statements of the kiosk's drawing thread. A kiosk with a hub forgets what has been over for
 * 45 days (tests/core/store/test_growth.c), but one that is its own hub holds the whole history. */
#ifndef SYSTEM_BUDGETS_DRAWING_H
#define SYSTEM_BUDGETS_DRAWING_H

#include "system/budgets/steps.h"
#include "system/recount/life.h"

/* The time at which the tour of all screens begins, and at which the histories must end. */
instant drawing_find_start(void);
/* Plays the tour on a kiosk that is its own hub, and runs each statement of its drawing thread on
 * both histories. A check fails for each one that grows. */
void drawing_check(struct life *const lives[HISTORIES]);
/* Opens the page of a grid from the home screen of such a kiosk. Returns how many texts it
 * measured, which is most of its work. */
int64_t drawing_open_grid(struct life *life, struct steps *steps);

#endif
