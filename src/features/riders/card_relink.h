/* Links a rider's card to its tickets again after the hub was restored from a backup. A card finds
 * its tickets by their contact keys (hashed phone numbers), which a kiosk no longer has when it
 * resends its ops. The hub recovers here the keys that cannot be derived when the op arrives: that
 * of an envelope which comes in parts, and that of a ticket without a phone number. */
#ifndef FEATURES_RIDERS_CARD_RELINK_H
#define FEATURES_RIDERS_CARD_RELINK_H

#include "core/crypto/keys.h"
#include "core/store/store.h"

struct application;
struct contact_cost;

/* Returns whether the op that is being applied makes a ticket whose link to a card must be
 * recovered later. */
bool card_relink_is_needed(const struct application *a);
/* Recovers the contact key of the op in row `op`, whose envelope must be complete. `*tried` is the
 * op row of the newest card that was tried so far. Returns false if the ticket's card has yet to
 * arrive. `cost` may be NULL. */
bool card_relink(struct store *store, const struct hub_keys *keys, const struct contact_cost *cost,
                 int64_t op, int64_t *tried);

#endif
