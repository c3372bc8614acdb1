/* A hub with a sender that the test drives: it claims messages and makes up the answers. */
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
    struct delivery out[OFFICE_CLAIM_MAX]; /* of the last claim */
};

/* The clerk "li" has the phone number 13900000001. */
void office_open(struct office *office);
void office_close(struct office *office);
/* A provider gets ids for the templates "t" (a text) and "c" (a call). */
void office_add_channel(struct office *office, const char *id, enum messaging_kind kind,
                        const char *station, int daily_cap);
/* The op of a new request whose envelope has the number 13800005678. */
int64_t office_file(struct office *office);

/* Fills in station, topic, ref (the key) and template. Returns what notification_add does. */
int office_add(struct office *office, struct notification notification);
size_t office_claim(struct office *office);
void office_settle(struct office *office, size_t index, enum messaging_outcome outcome,
                   int retry_after_s);
/* Sets the clock to when the outbox next has work, and returns how many seconds that took. */
instant office_wait(struct office *office);
/* The states of a key's rows, each with its code: "failed:expired sent:". */
const char *office_states(struct office *office, const char *key);

#endif
