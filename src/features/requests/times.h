/* The times that staff choose from, at the terminal and at the counter alike. */
#ifndef FEATURES_REQUESTS_TIMES_H
#define FEATURES_REQUESTS_TIMES_H

#include "base/instant.h"
#include "core/content/catalogue/catalogue.h"

/* Whoever was rung up says “Thursday, in the morning”, or an hour. */
enum { COMING_DAYS = 7, COMING_TIMES = 10 };
struct coming {
    instant from, until;
};
/* The n-th of a day's: its two halves, then its hours. */
struct coming times_coming(day_number day, int n);

/* By how many working days a matter is put off. */
enum { DELAYS = 3 };
extern const int times_delays[DELAYS];
/* From when it was due, or from now when that is over. A station with a week counts its staffed
 * days. */
instant times_delayed(const struct catalogue *catalogue, const char *station, instant due_at,
                      int days, instant now);

#endif
