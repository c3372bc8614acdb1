/* Reads what a service has answered. Most refusals come as HTTP 200 with a code in the body. */
#ifndef LIB_MESSAGING_ANSWER_H
#define LIB_MESSAGING_ANSWER_H

#include <stddef.h>
#include <stdint.h>

#include "lib/messaging/messaging.h"

enum { MESSAGING_PAUSE_MAX_S = 3600 }; /* a longer Retry-After is shortened to this */

struct messaging_answer {
    int status;
    int64_t retry_after_s; /* from the header Retry-After, or 0 */
    const char *body;      /* any bytes */
    size_t body_len;
    const char *call_id; /* of the call or text that a question was about; else NULL or "" */
};

struct messaging_result messaging_answer_read(enum messaging_kind kind, enum messaging_way way,
                                              const struct messaging_answer *answer);
/* Whether a provider refuses one message or number with this code, and not the whole account. */
bool messaging_code_is_rejection(const char *code);
/* The code must fit. */
struct messaging_result messaging_result_make(enum messaging_outcome outcome, const char *code);

#endif
