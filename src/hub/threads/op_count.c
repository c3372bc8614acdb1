#include "hub/threads/op_count.h"

#include <pthread.h>
#include <stdlib.h>

#include "base/arena.h"

struct op_count {
    /* must be first, so that a pointer to the job is also a pointer to this struct */
    struct reader_job job;
    struct readers *readers;
    pthread_mutex_t mutex; /* protects the flags, and the tally unless a reader thread has it */
    bool is_with_reader, has_caught_up, is_stopped;
    struct op_tally tally;
};

/* Queues the counting of the next batch of ops on a reader thread, unless counting was stopped. The
 * caller holds the mutex. */
static void submit_round(struct op_count *count)
{
    count->is_with_reader = !count->is_stopped && readers_submit(count->readers, &count->job);
}

/* Counts one round of ops on a reader thread. After a failure, the next request for the counts
 * repeats the round, and reports the failure if it persists. */
static void run_round(struct reader_job *job, struct store *reader)
{
    struct op_count *count = (struct op_count *)job;
    bool is_complete = false;
    enum status status = gauges_tally_round(reader, &count->tally, OP_COUNT_ROUND, &is_complete);
    pthread_mutex_lock(&count->mutex);
    count->has_caught_up = is_complete;
    count->is_with_reader = false;
    if (status == OK && !is_complete) {
        submit_round(count);
    }
    pthread_mutex_unlock(&count->mutex);
}

void op_count_create(struct readers *readers, struct op_count **out)
{
    struct op_count *count = xalloc(sizeof *count);
    count->job = (struct reader_job){.lane = readers_lane("metrics", "ops"), .run = run_round};
    count->readers = readers;
    pthread_mutex_init(&count->mutex, nullptr);
    *out = count;
}

/* Brings the tally up to date, or returns ERR_BUSY while a reader thread is counting. The caller
 * holds the mutex. */
static enum status catch_up(struct op_count *count, struct store *reader)
{
    if (count->is_with_reader) {
        return ERR_BUSY;
    }
    if (count->has_caught_up) {
        return gauges_tally_ops(reader, &count->tally);
    }
    enum status status =
        gauges_tally_round(reader, &count->tally, OP_COUNT_ROUND, &count->has_caught_up);
    if (status != OK || count->has_caught_up) {
        return status;
    }
    submit_round(count);
    return ERR_BUSY;
}

enum status op_count_read(struct op_count *count, struct store *reader, struct op_tally *out)
{
    pthread_mutex_lock(&count->mutex);
    enum status status = catch_up(count, reader);
    if (status == OK) {
        *out = count->tally;
    }
    pthread_mutex_unlock(&count->mutex);
    return status;
}

void op_count_stop(struct op_count *count)
{
    pthread_mutex_lock(&count->mutex);
    count->is_stopped = true;
    pthread_mutex_unlock(&count->mutex);
}

void op_count_destroy(struct op_count *count)
{
    pthread_mutex_destroy(&count->mutex);
    free(count);
}
