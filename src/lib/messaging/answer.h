/* Parses the HTTP response of a chat, SMS or voice call service. Most refusals come as HTTP 200
 * with an error code in the body. */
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
    /* the id of the call or text whose outcome was queried; otherwise NULL or "" */
    const char *call_id;
};

struct messaging_result messaging_answer_read(enum messaging_kind kind, enum messaging_way way,
                                              const struct messaging_answer *answer);
/* Whether this error code of an SMS or call provider refuses only one message or phone number, and
 * not the whole account. */
bool messaging_code_is_rejection(const char *code);
/* Makes a result from an outcome and an error code, which must be shorter than
 * MESSAGING_CODE_SIZE. */
struct messaging_result messaging_result_make(enum messaging_outcome outcome, const char *code);

#endif
