/* The link that opens a job's page without an account: PUBLIC/J/JOB.MAC, in capitals, so that a QR
 * code can use its compact alphanumeric mode. MAC is 128 bits that only the hub can compute.
 *
 * A link belongs to one job. A request that is passed on again has a new job, so the earlier link
 * stays ended, also if the party is the same. */
#ifndef FEATURES_JOBS_LINK_H
#define FEATURES_JOBS_LINK_H

#include "core/crypto/keys.h"
#include "features/jobs/job.h"

#define JOB_LINK_PATH "/J/"

/* Returns the URL of the outside party's page for the job with id `job`, in the arena, or NULL if
 * the hub has no address that a phone can open. A job's URL never changes. */
const char *job_link_make(struct store *store, const struct hub_keys *keys, const char *job,
                          struct arena *arena);
/* Like job_link_make, but returns only the path, from JOB_LINK_PATH on. */
const char *job_link_make_path(const struct hub_keys *keys, const char *job, struct arena *arena);
/* Checks `code`, the untrusted part of a job's URL after JOB_LINK_PATH. Returns true and writes the
 * job's id to `job` if the hub has signed it. The job may have ended since, or been lost in a
 * restore. */
bool job_link_check(const struct hub_keys *keys, const char *code, char job[JOB_ID_SIZE]);

#endif
