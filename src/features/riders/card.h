/* Cards (features/riders/rules.h). Every kiosk has the ids of all, so that one is known wherever it
 * is scanned. The hub finds the cards of one phone number by the contact keys in their envelopes,
 * and links them in the verdict. */
#ifndef FEATURES_RIDERS_CARD_H
#define FEATURES_RIDERS_CARD_H

#include <stdint.h>

#include "core/store/store.h"
#include "features/riders/rules.h"

struct application;

/* How it stands as far as this node knows. id: of core/crypto/card.h. */
enum card_standing card_find(struct store *store, const char *id, instant now);
/* Its enum card_part bits; 0 also for an unknown card. */
int card_find_parts(struct store *store, const char *id);
/* Hub: the row of the op that made it, or 0. */
int64_t card_find_op(struct store *store, const char *id);
/* Hub: the newest card of the phone number with this key, and one in force if there is any. False:
 * there is none, and `id` stays as it is. */
bool card_find_newest(struct store *store, const unsigned char contact[HASH_SIZE],
                      char id[VERDICT_CARD_SIZE]);
/* Hub, in an effect: ends this card and the others of its phone number, except for `kept`. */
void card_end_all(struct application *a, const char *id, const char *kept);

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
