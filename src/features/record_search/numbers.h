/* Finds the tickets that a ticket number, short code or QR code from a receipt can mean. */
#ifndef FEATURES_RECORD_SEARCH_NUMBERS_H
#define FEATURES_RECORD_SEARCH_NUMBERS_H

#include "core/crypto/keys.h"
#include "core/store/store.h"

/* Calls `consider` with the ticket that a receipt's QR code or ticket number names, or with each
 * ticket whose receipt has this short code. A ticket number is passed on even if no such ticket
 * exists. `keys` may be NULL. */
void record_search_each_number(struct store *store, const struct hub_keys *keys, const char *typed,
                               struct arena *arena, void (*consider)(void *ctx, const char *ticket),
                               void *ctx);

#endif
