/* Tells a partner organisation of its jobs: through its own chat robots, with the job's link, or
 * else by a text or a call to its phone. A message is derived from the job's current state, so one
 * function decides both what to queue and whether a queued message is still true. Messages contain
 * no typed text. Hub only. */
#ifndef FEATURES_ESCALATION_PARTY_H
#define FEATURES_ESCALATION_PARTY_H

#include "features/jobs/job.h"

struct message_review;

/* The timer that notifies a job's outside party. Its key is a ticket, and
 * features/escalation/job_back.h runs it. */
#define PARTY_DUE "job_party"

/* Queues the messages that the outside parties of the request's jobs have not had yet. Call it in a
 * batch. */
void party_tell(struct store *store, const char *ticket, instant now);
void party_review(struct store *store, struct message_review *review);

#endif
