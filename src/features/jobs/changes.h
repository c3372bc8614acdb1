/* Moves of a request that change the terms of its job: the visit, due time, kind or answers.
 *
 * Such a move becomes a step of the job. An accepted job then needs staff until its party knows:
 * its robot has got a message, it has accepted by its link since, or staff have noted a call. */
#ifndef FEATURES_JOBS_CHANGES_H
#define FEATURES_JOBS_CHANGES_H

struct application;

/* The feature's `vet` hook. Sets concerns_others in the op's verdict, which also selects how
 * closing and disputing settle a job (features/requests/passed.h). */
void job_changes_mark(struct application *a);
/* The feature's `attend` hook. Records that the op changed the terms of a job. */
void job_changes_record(struct application *a);

#endif
