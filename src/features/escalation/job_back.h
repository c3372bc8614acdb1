/* Tells staff, at once and then daily as routine news, that a job passed to an outside party
 * (features/jobs/job.h) needs its responsible staff member again. If the request is urgent, it
 * counts as waiting again and is escalated, unless the job only has to be confirmed. Hub only. */
#ifndef FEATURES_ESCALATION_JOB_BACK_H
#define FEATURES_ESCALATION_JOB_BACK_H

#include "core/store/mechanism.h"
#include "features/jobs/job.h"

/* The timer that reminds staff of a job that needs them again. Its key is TICKET/REASON.TIME, with
 * the reason and the time at which the job came back to staff. */
#define JOB_BACK_DUE "job_back"

/* In a batch: the first function schedules a check of the jobs that the op touched, and the second
 * of all current jobs. */
void job_back_hear(struct application *a, instant now);
void job_back_wake_all(struct store *store, instant now);
/* Runs the timer PARTY_DUE: notifies the outside parties, and plans the news for staff. */
void job_back_attend(struct store *store, const struct due_row *due, instant now);
void job_back_run(struct store *store, const struct due_row *due, instant now);

#endif
