/* Checks the secret code in the URL of a station's television page, and limits wrong guesses: a
 * burst of ten and then six a minute for a client, and one a second for the whole hub. At that
 * rate, guessing one of 30 codes takes a thousand years on average. Use it from one thread only. */
#ifndef HUB_SERVE_TELEVISION_GATE_H
#define HUB_SERVE_TELEVISION_GATE_H

#include "features/television/address.h"
#include "hub/route/rate.h"

constexpr size_t TELEVISION_SETS_KNOWN = 256;

/* The state of the limits. Zero it before its first use. */
struct television_gate {
    struct rate clients, all;
    /* A television that has sent a valid code stays admitted with that code, however many tries
     * other clients use up. */
    struct television_set {
        uint64_t client;
        char code[TELEVISION_CODE_SIZE];
    } known[TELEVISION_SETS_KNOWN];
    size_t admitted;
};

struct television_try {
    /* the code from the request's URL; at least TELEVISION_CODE_DIGITS bytes long */
    const char *code;
    uint64_t client;
    int64_t now_ms;
};

/* Returns the entry of `addresses` whose secret code matches `attempt.code`, or NULL. If `*wait_ms`
 * is not 0 afterwards, the client has no guesses left, and NULL says nothing about the code. */
const struct television_address *television_gate_admit(struct television_gate *gate,
                                                       const struct television_address *addresses,
                                                       size_t n, struct television_try attempt,
                                                       int64_t *wait_ms);

#endif
