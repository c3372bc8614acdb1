/* Keeps the key figures (features/stats/key_figures/cache.h) up to date on a reader thread, so that
 * their page seldom has anything to count. */
#ifndef HUB_THREADS_FIGURES_JOB_H
#define HUB_THREADS_FIGURES_JOB_H

#include <stdatomic.h>

#include "hub/threads/readers.h"

struct counter;

/* The job that refreshes the key figures. The caller zeroes it, and keeps it until the reader
 * threads have ended. */
struct figures_job {
    /* must be first, so that a pointer to the job is also a pointer to this struct */
    struct reader_job job;
    struct counter *counter;
    atomic_bool is_running;
};

/* Starts refreshing the key figures on a reader thread, unless the previous refresh is still
 * running. */
void figures_job_start(struct figures_job *figures, struct counter *counter,
                       struct readers *readers);

#endif
