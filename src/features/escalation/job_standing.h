/* Whether a job's party was reached, and whether the job is back with staff. These functions only
 * read; party.h and job_back.h act on them. Hub only. */
#ifndef FEATURES_ESCALATION_JOB_STANDING_H
#define FEATURES_ESCALATION_JOB_STANDING_H

#include "core/i18n/text.h"
#include "features/jobs/job.h"
#include "features/notifications/notification.h"

/* The messages about one job: ?1 is its ticket, and ?2 the start of their keys. */
#define JOB_MESSAGES                                                                               \
    " FROM notification WHERE topic = '" NOTIFICATION_TOPIC_JOB                                    \
    "' AND ref = ?1 AND substr(key, 1, length(?2)) = ?2"

const char *job_standing_make_key(struct arena *arena, const struct job *job);

enum party_told {
    PARTY_NO_WAY, /* No message was queued, so staff must phone, or share the link. */
    PARTY_FAILED, /* or nobody knows whether it was delivered */
    PARTY_QUEUED,
    PARTY_SENT, /* The service accepted one. */
};
struct party_reach {
    enum party_told told;
    instant at;
};
/* The best outcome among the messages about this job. */
struct party_reach party_find_reach(struct store *store, const struct job *job);

/* job_find_return for the request's current job, moved by failed messages and by reminders. */
struct job_return job_back_find(struct store *store, const char *ticket, struct arena *arena,
                                struct job *job);
bool job_back_is_due(struct store *store, const char *ticket, instant now);
/* Since when the ladder should call staff to the request, or 0. */
instant job_back_find_waiting(struct store *store, const char *ticket, instant now);
/* Why the request's job is back, or that a route has just passed it on, or else "". */
const char *job_back_say(struct store *store, const char *ticket, enum lang lang, instant now,
                         struct arena *arena);
/* How far the party that has the request has got, or "" if none has it. */
const char *job_standing_say(struct store *store, const char *ticket, enum lang lang, instant now,
                             struct arena *arena);

#endif
