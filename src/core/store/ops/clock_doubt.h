/* Postpones irreversible work, such as erasing and marking visitors absent, after the hub's clock
 * has leapt by more than 30 days. This doubt ends when the clock is set back, or when network time,
 * a kiosk's own clock or a manager confirms the date. due.c has the functions. */
#ifndef CORE_STORE_OPS_CLOCK_DOUBT_H
#define CORE_STORE_OPS_CLOCK_DOUBT_H

#include "core/store/store.h"

/* The last time that the hub believed, and when it noticed the leap or else 0. */
#define META_CLOCK_PROVED "proved"
#define META_CLOCK_LEAPT "leapt"

/* Returns the last time that the hub believed, or 0 if it has no doubt. */
instant clock_doubt_find(struct store *store, instant now);
/* In a batch. A witness says that it is `told`. If the hub's clock is within a day of that, it is
 * believed from now on. */
void clock_doubt_hear(struct store *store, instant told, instant now, const char *witness);

#endif
