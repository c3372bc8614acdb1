/* The job that runs an import after its preview is confirmed. It plans the import again on a reader
 * thread, and then alternates between encrypting a batch on a reader and storing it on the writer.
 * The browser waits for the end, but the import goes on if it leaves. */
#ifndef HUB_WEB_IMPORT_IMPORT_JOB_H
#define HUB_WEB_IMPORT_IMPORT_JOB_H

#include "hub/web/counter.h"

/* The job's `read` step, which runs on a reader thread. */
enum counter_next import_job_read(struct counter_job *job, struct store *reader);
void import_job_change(struct counter_job *job, struct store *store);
/* Sets the HTTP response after the import. The caller holds the mutex of `job->counter`. */
void import_job_finish(struct counter_job *job, bool is_stored, struct arena *arena,
                       struct counter_answer *answer);

#endif
