/* Computes the snapshot of resident statistics (features/stats/snapshots/census.h) on a reader
 * thread, because decrypting a large register takes seconds and kiosks must not wait for it. */
#ifndef HUB_THREADS_CENSUS_JOB_H
#define HUB_THREADS_CENSUS_JOB_H

#include "hub/threads/readers.h"
#include "service/engine/step.h"

struct census_job {
    /* must be first, so that a pointer to the job is also a pointer to this struct */
    struct reader_job job;
    struct hub *hub;
    struct readers *readers;
};

/* Makes the hub compute its statistics snapshot on a reader thread. Call it before the writer
 * starts. The readers must end after the writer, and before the hub is closed or the job is
 * freed. */
void census_job_attach(struct census_job *census, struct hub *hub, struct readers *readers);

#endif
