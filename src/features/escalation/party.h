/* Tells a partner of its jobs: by its own robots, with the job's link, or else by a text or a call
 * to its phone. A message follows from the job as it is now, so the same function says what to
 * queue and whether a queued message is still true. It has no typed words. Hub only. */
#ifndef FEATURES_ESCALATION_PARTY_H
#define FEATURES_ESCALATION_PARTY_H

#include "features/jobs/job.h"

struct message_review;

/* The job's key is a ticket. features/escalation/job_back.h runs it. */
#define PARTY_DUE "job_party"

/* In a batch. Queues what the parties of the request's jobs have yet to hear. */
void party_tell(struct store *store, const char *ticket, instant now);
void party_review(struct store *store, struct message_review *review);

#endif
