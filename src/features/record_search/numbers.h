/* The tickets that a typed or scanned number can mean. */
#ifndef FEATURES_RECORD_SEARCH_NUMBERS_H
#define FEATURES_RECORD_SEARCH_NUMBERS_H

#include "core/crypto/keys.h"
#include "core/store/store.h"

/* Calls `consider` with the ticket of a slip's QR code or number, or with each slip that has this
 * short code. A number's ticket need not exist. `keys` may be NULL. */
void record_search_each_number(struct store *store, const struct hub_keys *keys, const char *typed,
                               struct arena *arena, void (*consider)(void *ctx, const char *ticket),
                               void *ctx);

#endif
