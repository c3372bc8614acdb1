/* Explains the error code of a message that could not be sent, and what a person can do about
 * it. */
#ifndef FEATURES_NOTIFICATIONS_ADVICE_H
#define FEATURES_NOTIFICATIONS_ADVICE_H

#include "base/lang.h"
#include "features/notifications/notification.h"

struct advice {
    const char *problem; /* a few words */
    const char *remedy;  /* whole sentences */
};

/* Returns advice for a failure code from a messaging service, the transport or the outbox itself.
 * The texts are static. */
struct advice advice_for(enum lang lang, const char *code);
/* Returns whether there is specific advice for this code. */
bool advice_is_known(const char *code);
/* Returns advice for a provider's API key that may send, but may not ask how its calls or texts
 * ended. */
struct advice advice_for_queries(enum lang lang, enum messaging_kind kind, enum messaging_way way,
                                 struct arena *arena);

/* Whether a provider has accepted the call or text, and nothing more is known. */
bool advice_is_unconfirmed(const struct notification_entry *entry);
/* How a call or text that a provider accepted has ended, in a few words. NULL for other messages.
 */
const char *advice_say_outcome(enum lang lang, const struct notification_entry *entry);

#endif
