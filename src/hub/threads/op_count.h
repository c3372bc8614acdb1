/* The number of ops of each kind and verdict, for /metrics. The first count reads the whole log,
 * which takes seconds after a year. The hub therefore counts nothing when it starts. The first
 * question about a long log hands the count to a reader thread, which does it in short rounds. */
#ifndef HUB_THREADS_OP_COUNT_H
#define HUB_THREADS_OP_COUNT_H

#include "base/status.h"
#include "core/store/records/gauges.h"
#include "hub/threads/readers.h"

/* One round counts at most this many ops. */
enum { OP_COUNT_ROUND = 20000 };

struct op_count;

void op_count_create(struct readers *readers, struct op_count **out);
/* Fills `out` with all ops so far, and reads the new ones through the caller's `reader`. Returns
 * ERR_BUSY while the first count is under way. Any thread may call it. */
enum status op_count_read(struct op_count *count, struct store *reader,
                          struct op_tally *out) MUST_CHECK;
/* Gives the readers no further work. Call it before readers_end. */
void op_count_stop(struct op_count *count);
/* Call it after readers_end. */
void op_count_destroy(struct op_count *count);

#endif
