/* How fast one phone may be called and texted. Requests are counted by the dialled number, whoever
 * it was meant for, and across all channels of one provider: two keys may belong to one account.
 * Private to this folder. */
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
    instant at;       /* now or later */
    const char *code; /* for the log, if it has to wait long */
};

/* The way and a mark of the number, under which its requests are stored. */
const char *pace_phone_target(const struct hub_keys *keys, const struct messaging_message *message,
                              struct arena *arena);
/* Whether the same news has just gone to this number in another of its roles. */
bool pace_phone_is_double(struct store *store, const struct phone_request *request, instant now);
/* When this channel may send it. */
struct phone_turn pace_phone_find_turn(struct store *store, const struct channel *channel,
                                       const struct phone_request *request, instant now);

#endif
