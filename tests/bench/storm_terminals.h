/* The terminals of a storm (storm.h), all on the caller's thread. */
#ifndef BENCH_STORM_TERMINALS_H
#define BENCH_STORM_TERMINALS_H

#include "storm.h"

struct terminals;

struct terminals *terminals_make(const struct world *world, const struct plan *plan, unsigned port,
                                 bool is_echo);
/* Returns when each has all that the hub has to say, and has sent a poll. */
void terminals_settle(struct terminals *all);
/* The storm itself; returns likewise. */
void terminals_come_back(struct terminals *all);
/* Of the time from its beginning until now. */
void terminals_sum_up(struct terminals *all, struct storm_result *out);
void terminals_free(struct terminals *all);

#endif
