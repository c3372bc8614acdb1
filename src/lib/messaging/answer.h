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
};

struct messaging_result messaging_answer_read(enum messaging_kind kind, enum messaging_way way,
                                              const struct messaging_answer *answer);
/* The code must fit. */
struct messaging_result messaging_result_make(enum messaging_outcome outcome, const char *code);

#endif
