/* Checks a queued message to a resident or a partner once more just before sending. The feature
 * that queued it says whether it is still true, and whether its way and the hour suit the
 * reader. */
#ifndef FEATURES_NOTIFICATIONS_REVIEW_H
#define FEATURES_NOTIFICATIONS_REVIEW_H

#include "core/crypto/keys.h"
#include "core/store/store.h"
#include "lib/messaging/messaging.h"

enum review_action {
    REVIEW_SEND,
    REVIEW_WAIT,     /* until `until` */
    REVIEW_CALL,     /* The text becomes a call. */
    REVIEW_WITHDRAW, /* `code` says why. */
    REVIEW_FAIL,     /* `code` says why. */
};

struct message_review {
    const struct hub_keys *keys;
    struct arena *arena; /* It is wiped afterwards. */
    instant now;
    const char *topic, *ref, *key, *template_name, *variables_json;
    int64_t envelope_op;
    enum messaging_way way;

    /* The answer of a feature's `review_message` hook. */
    enum review_action action;
    instant until;
    const char *code;
    const char *link;   /* of a job, in the arena; NULL: none */
    bool has_decrypted; /* The outbox then records the use of the number. */
};

#endif
