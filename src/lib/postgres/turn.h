/* Lets jobs on several machines take turns, by an advisory lock on a connection of its own. */
#ifndef LIB_POSTGRES_TURN_H
#define LIB_POSTGRES_TURN_H

#include <stddef.h>

#include "base/status.h"

struct postgres_turn;

enum postgres_job { POSTGRES_JOB_BACKUP, POSTGRES_JOB_JOURNAL };

/* Connects, and says whether any process has the lease (lease.h). The caller closes *out in any
 * case. */
enum status postgres_turn_open(const char *url, struct postgres_turn **out, bool *has_leader,
                               char *why, size_t why_size) MUST_CHECK;
/* Waits until no other process does this job. The caller then holds the lock until
 * postgres_turn_close. */
enum status postgres_turn_wait(struct postgres_turn *turn, enum postgres_job job, char *why,
                               size_t why_size) MUST_CHECK;
/* Closes the connection, which releases the job's lock. `turn` may be NULL. */
void postgres_turn_close(struct postgres_turn *turn);

#endif
