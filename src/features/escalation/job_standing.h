/* Finds out whether the outside party doing a job was reached, and whether the job needs staff
 * again. These functions only read; party.h and job_back.h act on the results. Hub only. */
#ifndef FEATURES_ESCALATION_JOB_STANDING_H
#define FEATURES_ESCALATION_JOB_STANDING_H

#include "core/i18n/text.h"
#include "features/jobs/job.h"
#include "features/notifications/notification.h"

/* SQL that selects the notifications about one job: ?1 is its ticket number, and ?2 the prefix of
 * their keys. */
#define JOB_MESSAGES                                                                               \
    " FROM notification WHERE topic = '" NOTIFICATION_TOPIC_JOB                                    \
    "' AND ref = ?1 AND substr(key, 1, length(?2)) = ?2"

const char *job_standing_make_key(struct arena *arena, const struct job *job);

enum party_told {
    /* No message was queued, so staff must phone the outside party or send it the job's link
     * themselves. */
    PARTY_NO_WAY,
    PARTY_FAILED, /* Sending failed, or nobody knows whether the message was delivered. */
    PARTY_QUEUED,
    PARTY_SENT, /* The messaging service accepted a message. */
};
struct party_reach {
    enum party_told told;
    instant at;
};
/* Returns the best outcome among the messages sent to the outside party about this job. */
struct party_reach party_find_reach(struct store *store, const struct job *job);

/* Returns why and when the request's current job comes back to staff, like job_find_return, but
 * with the time adjusted for failed messages and reminders. */
struct job_return job_back_find(struct store *store, const char *ticket, struct arena *arena,
                                struct job *job);
bool job_back_is_due(struct store *store, const char *ticket, instant now);
/* Returns since when the request has been waiting for staff because an outside party's job needs
 * them again, or 0. */
instant job_back_find_waiting(struct store *store, const char *ticket, instant now);
/* Returns a text that says why the job of an outside party needs staff again, or that a routing
 * rule has just passed the request to that party. Returns "" otherwise. */
const char *job_back_say(struct store *store, const char *ticket, enum lang lang, instant now,
                         struct arena *arena);
/* Returns a text on the progress of the outside party that has the request, or "" if none has
 * it. */
const char *job_standing_say(struct store *store, const char *ticket, enum lang lang, instant now,
                             struct arena *arena);

#endif
