/* Builds the signed HTTP POST that gives one message to one service. */
#ifndef LIB_MESSAGING_REQUEST_H
#define LIB_MESSAGING_REQUEST_H

#include <stddef.h>

#include "base/arena.h"
#include "base/instant.h"
#include "lib/messaging/messaging.h"

enum { MESSAGING_HEADERS_MAX = 8 };

struct messaging_request {
    const char *url;
    const char *headers[MESSAGING_HEADERS_MAX]; /* "name:value" */
    size_t headers_len;
    const char *body;
};

/* What differs between two tries of the same message. */
struct messaging_attempt {
    instant now;
    const char *nonce; /* random hexadecimal digits */
};

/* Builds the request in the arena, which then holds secrets and perhaps a phone number, so its
 * owner must wipe it. Returns false if the account or the message cannot be used, and *refusal says
 * why. */
bool messaging_request_build(struct arena *arena, const struct messaging_account *account,
                             const struct messaging_message *message,
                             const struct messaging_attempt *attempt, struct messaging_request *out,
                             struct messaging_result *refusal);

#endif
