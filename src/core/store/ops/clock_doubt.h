/* Postpones irreversible work, such as erasing and marking visitors absent, after the hub's clock
 * has leapt by more than 30 days. This doubt ends when the clock is set back, or when network time,
 * a kiosk's own clock or a manager confirms the date. due.c has the functions. */
#ifndef CORE_STORE_OPS_CLOCK_DOUBT_H
#define CORE_STORE_OPS_CLOCK_DOUBT_H

#include "core/store/store.h"

/* Keys in the table meta: the last time that the hub trusted, and when it noticed that its clock
 * had leapt, or 0. */
#define META_CLOCK_PROVED "proved"
#define META_CLOCK_LEAPT "leapt"

/* Returns the last time that the hub trusted if it doubts its clock now, and otherwise 0. */
instant clock_doubt_find(struct store *store, instant now);
/* Reports that `witness`, such as network time or a kiosk, says that the time is `told`. If the
 * hub's clock is within a day of that, it is trusted from now on. Call it in a batch. */
void clock_doubt_hear(struct store *store, instant told, instant now, const char *witness);

#endif
