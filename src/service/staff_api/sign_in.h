/* Signing in at a terminal, with a network or without. Each wrong try makes the next one with that
 * badge wait longer, up to SIGN_IN_WAIT_MOST_MS: guessing a PIN takes most of a year, and nobody is
 * locked out for good, least of all by somebody else's doing. A try is written down before it is
 * looked at, so neither a restart nor a pulled plug nor a clock takes one back; while the disk
 * takes nothing it is kept in memory. A badge that nobody has waits and costs as much as any. */
#ifndef SERVICE_STAFF_API_SIGN_IN_H
#define SERVICE_STAFF_API_SIGN_IN_H

#include "core/crypto/member.h"
#include "core/store/store.h"

enum { SIGN_IN_FREE = 3, SIGN_IN_WAIT_LEAST_MS = 5000, SIGN_IN_WAIT_MOST_MS = 60000 };

struct sign_in {
    int64_t id; /* the caller's, to match the answer */
    char badge[BADGE_CODE_SIZE];
    char pin[PIN_SIZE];
};

/* What the disk did not take, to begin with all zeros; the caller's, for as long as it runs. */
enum { SIGN_IN_UNWRITTEN_MAX = 32, SIGN_IN_KEY_SIZE = 64 };
struct sign_in_unwritten {
    struct {
        char key[SIGN_IN_KEY_SIZE]; /* "": free */
        int64_t wrong;
    } all[SIGN_IN_UNWRITTEN_MAX];
};

enum sign_in_result {
    SIGN_IN_WRONG,
    SIGN_IN_GOOD,
    SIGN_IN_BUSY, /* no memory to look at it: it was no try */
};

/* Notes the try; returns how long to wait before it may be looked at, in ms. */
int64_t sign_in_begin(struct store *store, struct sign_in_unwritten *unwritten,
                      const struct sign_in *try);
/* Whether badge and PIN are good, and whose. Slow by design: not on the screen's thread. */
enum sign_in_result sign_in_end(struct store *store, struct sign_in_unwritten *unwritten,
                                const struct sign_in *try, const struct contact_cost *cost,
                                struct member *member, struct member_keys *keys);

#endif
