/* The rate limits for calling and texting one phone. Messages are counted by the normalised phone
 * number, whoever they were meant for, and across all channels of one provider, because two API
 * keys may belong to one account. Private to this folder. */
#ifndef FEATURES_NOTIFICATIONS_PACE_PHONE_H
#define FEATURES_NOTIFICATIONS_PACE_PHONE_H

#include "features/notifications/rows.h"

struct phone_request {
    int64_t row;
    const char *target, *topic, *ref;
    enum messaging_way way;
    enum notification_priority priority;
};

struct phone_turn {
    instant at;       /* when the message may be sent: now or later */
    const char *code; /* the reason for the log, if the message has to wait long */
};

/* Returns the key under which messages to this phone are counted: "text" or "call", and a keyed
 * hash of the phone number. */
const char *pace_phone_target(const struct hub_keys *keys, const struct messaging_message *message,
                              struct arena *arena);
/* Returns whether the same message has just gone to this phone in another role, as when the duty
 * phone is also a staff member's own. */
bool pace_phone_is_double(struct store *store, const struct phone_request *request, instant now);
/* Returns when this channel may send the message to its phone. */
struct phone_turn pace_phone_find_turn(struct store *store, const struct channel *channel,
                                       const struct phone_request *request, instant now);

#endif
