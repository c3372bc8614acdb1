/* What a failure's code means, and what a person can do about it. */
#ifndef FEATURES_NOTIFICATIONS_ADVICE_H
#define FEATURES_NOTIFICATIONS_ADVICE_H

#include "base/lang.h"
#include "features/notifications/notification.h"

struct advice {
    const char *problem; /* a few words */
    const char *remedy;  /* whole sentences */
};

/* `code` is a service's, the transport's or the outbox's own. The texts are static. */
struct advice advice_for(enum lang lang, const char *code);
/* Whether there is advice for this very code. */
bool advice_is_known(const char *code);
/* For a key that may send, but may not ask how its calls or texts ended. */
struct advice advice_for_queries(enum lang lang, enum messaging_kind kind, enum messaging_way way,
                                 struct arena *arena);

/* Whether a provider has accepted the call or text, and nothing more is known. */
bool advice_is_unconfirmed(const struct notification_entry *entry);
/* How a call or text that a provider accepted has ended, in a few words. NULL for other messages.
 */
const char *advice_say_outcome(enum lang lang, const struct notification_entry *entry);

#endif
