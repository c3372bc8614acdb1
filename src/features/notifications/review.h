/* Checks a queued message to a resident or a partner once more just before sending. The feature
 * that queued it says whether it is still true, and whether the means (SMS or call) and the time of
 * day suit the recipient. */
#ifndef FEATURES_NOTIFICATIONS_REVIEW_H
#define FEATURES_NOTIFICATIONS_REVIEW_H

#include "core/crypto/keys.h"
#include "core/store/store.h"
#include "lib/messaging/messaging.h"

enum review_action {
    REVIEW_SEND,
    REVIEW_WAIT,     /* Hold the message until `until`. */
    REVIEW_CALL,     /* The text becomes a call. */
    REVIEW_WITHDRAW, /* Withdraw the message; `code` says why. */
    REVIEW_FAIL,     /* Fail the message; `code` says why. */
};

struct message_review {
    const struct hub_keys *keys;
    struct arena *arena; /* The arena is wiped afterwards. */
    instant now;
    const char *topic, *ref, *key, *template_name, *variables_json;
    int64_t envelope_op;
    enum messaging_way way;

    /* The remaining fields are filled in by a feature's `review_message` hook. */
    enum review_action action;
    instant until;
    const char *code;
    const char *link;   /* the link to a job, in the arena, or NULL */
    bool has_decrypted; /* The hook decrypted the phone number, so the outbox records its use. */
};

#endif
