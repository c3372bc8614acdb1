/* A test hub whose message sender is played by the test: it claims the queued messages and invents
 * the messaging services' responses. */
#ifndef FEATURES_NOTIFICATIONS_POST_OFFICE_H
#define FEATURES_NOTIFICATIONS_POST_OFFICE_H

#include "features/notifications/channel.h"
#include "features/notifications/notification.h"
#include "support/hire.h"

enum { OFFICE_CLAIM_MAX = 32 };

struct office {
    struct world world;
    struct store *store;
    struct arena arena;
    /* the messages that the last office_claim took from the queue */
    struct delivery out[OFFICE_CLAIM_MAX];
};

/* Starts the test hub. Its staff member "li" has the phone number 13900000001. */
void office_open(struct office *office);
void office_close(struct office *office);
/* Adds a message channel. A provider of texts and calls gets ids for the templates "t" (a text) and
 * "c" (a call). */
void office_add_channel(struct office *office, const char *id, enum messaging_kind kind,
                        const char *station, int daily_cap);
/* Files a request whose personal data has the phone number 13800005678, and returns the row number
 * of its op. */
int64_t office_file(struct office *office);

/* Queues the notification, after filling in its station, topic, template and `ref`, which is set to
 * its key. Returns the result of notification_add. */
int office_add(struct office *office, struct notification notification);
size_t office_claim(struct office *office);
void office_settle(struct office *office, size_t index, enum messaging_outcome outcome,
                   int retry_after_s);
/* Advances the clock to when the message queue next has work, and returns by how many seconds. */
instant office_wait(struct office *office);
/* Returns the state and result code of each notification with this key, such as "failed:expired
 * sent:". */
const char *office_states(struct office *office, const char *key);

#endif
