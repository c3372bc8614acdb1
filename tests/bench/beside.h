/* Creates the hub database that the benchmarks `beside` and `flood` start from. */
#ifndef BENCH_BESIDE_H
#define BENCH_BESIDE_H

#include "world.h"

enum { BESIDE_SPEAKERS = 4 };

/* Writes the content files to `content`, and creates hub.db in `folder` with one station's
 * simulated history of the past year. */
void beside_make_year(const char *folder, const char *content, struct world *world);
/* Returns whether timed sync number `i` carries a visitor's request, as every fifth does. It is a
 * callback for pacer_plan. */
bool beside_has_op(size_t i);

#endif
