/* Whether the time limit of a request may be promised. It may be if somebody on duty can learn of
 * the request before the limit has passed: staff are at the station by then, or the hub can send
 * them a message. Kiosks and the ticket's page on a phone use the same rule. */
#ifndef FEATURES_ESCALATION_PROMISE_H
#define FEATURES_ESCALATION_PROMISE_H

#include "core/content/catalogue/catalogue.h"

struct store;

/* A request that the hub has, and that nobody has taken yet. */
struct untaken_request {
    const char *number;
    instant since; /* when it was filed, or last reopened */
    instant due_at;
    const char *kind;
};

/* Returns the request's station if nobody there can have learned of the request in time, and NULL
 * otherwise. A request of a station that is not in this catalogue also gives NULL. */
const struct station *promise_find_unreached(struct store *store, const struct catalogue *catalogue,
                                             const struct untaken_request *request, instant now);

/* Whether staff are at the station before the time limit of a request that is sent now. */
bool promise_is_staffed(const struct catalogue *catalogue, const struct station *station,
                        const struct urgency *urgency, instant now);

/* Returns whether a message to staff is enough to promise the time limit. It is not enough at a
 * station that has weekly hours and no night phone. If such a station is never staffed, a message
 * counts during office hours. */
bool promise_rests_on_message(const struct catalogue *catalogue, const struct station *station,
                              const struct urgency *urgency, instant now);

#endif
