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

/* `job` is the job's id. Returns the whole address, in the arena, or NULL if the hub has no address
 * that a phone can open. It is the same each time. */
const char *job_link_make(struct store *store, const struct hub_keys *keys, const char *job,
                          struct arena *arena);
/* The same from JOB_LINK_PATH on. */
const char *job_link_make_path(const struct hub_keys *keys, const char *job, struct arena *arena);
/* `code` is any text after JOB_LINK_PATH. True: the hub has signed it, and `job` is the id. The job
 * may have ended since, or be lost in a restore. */
bool job_link_check(const struct hub_keys *keys, const char *code, char job[JOB_ID_SIZE]);

#endif
