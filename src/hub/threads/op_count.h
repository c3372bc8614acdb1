/* Counts the ops of each kind and verdict, for /metrics. The first count reads the whole log, which
 * takes seconds after a year, so the hub counts nothing when it starts. If the log is long, the
 * first request hands the count to a reader thread, which does it in short rounds. */
#ifndef HUB_THREADS_OP_COUNT_H
#define HUB_THREADS_OP_COUNT_H

#include "base/status.h"
#include "core/store/records/gauges.h"
#include "hub/threads/readers.h"

/* One round counts at most this many ops. */
enum { OP_COUNT_ROUND = 20000 };

struct op_count;

void op_count_create(struct readers *readers, struct op_count **out);
/* Fills `out` with the counts of all ops so far, reading the ops since the last call through the
 * caller's connection `reader`. Returns ERR_BUSY while the first count is under way. Any thread may
 * call it. */
enum status op_count_read(struct op_count *count, struct store *reader,
                          struct op_tally *out) MUST_CHECK;
/* Stops submitting counting jobs to the reader threads. Call it before readers_end. */
void op_count_stop(struct op_count *count);
/* Frees the op counter. Call it after readers_end. */
void op_count_destroy(struct op_count *count);

#endif
