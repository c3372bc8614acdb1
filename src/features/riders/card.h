/* Riders' cards (features/riders/rules.h). Every terminal has the ids of all, so that one is known
 * wherever it is scanned; of two that were made for one phone number the later one is in force,
 * which the hub finds out by the contact keys in their envelopes and says in the verdict. */
#ifndef FEATURES_RIDERS_CARD_H
#define FEATURES_RIDERS_CARD_H

#include <stdint.h>

#include "core/store/store.h"
#include "features/riders/rules.h"

/* How it stands as far as this node knows. id: of core/crypto/card.h. */
enum card_standing card_find(struct store *store, const char *id, instant now);

/* What is done with a card has the card's id, its 32 characters, where an envelope has the contact
 * key of a phone number, and is erased like one. */
bool card_is_key(const unsigned char contact[HASH_SIZE]);

/* All keys of one person: the phone number's, and those of its cards, the newest first. A new card
 * neither renews a quota nor loses what was counted. */
enum { HOLDER_KEYS_MAX = 64 };
struct holder {
    unsigned char keys[HOLDER_KEYS_MAX][HASH_SIZE];
    size_t n;
};
/* By any one of them, which is among them in any case. Only a hub knows all. */
void card_find_holder(struct store *store, const unsigned char contact[HASH_SIZE],
                      struct holder *out);

#endif
