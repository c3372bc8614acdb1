/* Tells staff, at once and again every day as routine news, of an outside party's job
 * (features/jobs/job.h) that needs its responsible staff member. If its request is urgent, the
 * request waits for staff again and so climbs the ladder, unless the job only has to be confirmed.
 * Hub only. */
#ifndef FEATURES_ESCALATION_JOB_BACK_H
#define FEATURES_ESCALATION_JOB_BACK_H

#include "core/store/mechanism.h"
#include "features/jobs/job.h"

/* The key is the ticket, a slash, and why and since when the job is back. */
#define JOB_BACK_DUE "job_back"

/* In a batch: has the jobs that the op has touched looked at, or all current ones. */
void job_back_hear(struct application *a, instant now);
void job_back_wake_all(struct store *store, instant now);
/* Runs PARTY_DUE: tells the parties, and plans the news for staff. */
void job_back_attend(struct store *store, const struct due_row *due, instant now);
void job_back_run(struct store *store, const struct due_row *due, instant now);

#endif
