/* The job that follows a confirmed preview. It plans the import again on a reader, and then
 * alternates between encrypting a slice on a reader and storing it on the writer. The browser waits
 * for the end, but the import goes on without it. */
#ifndef HUB_WEB_IMPORT_IMPORT_JOB_H
#define HUB_WEB_IMPORT_IMPORT_JOB_H

#include "hub/web/counter.h"

/* The job's `read`. */
enum counter_next import_job_read(struct counter_job *job, struct store *reader);
void import_job_change(struct counter_job *job, struct store *store);
/* With the counter's mutex held. */
void import_job_finish(struct counter_job *job, bool is_stored, struct arena *arena,
                       struct counter_answer *answer);

#endif
