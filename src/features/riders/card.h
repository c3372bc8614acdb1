/* Cards (features/riders/rules.h). Every kiosk has the ids of all, so that one is known wherever it
 * is scanned. The hub finds the cards of one phone number by the contact keys in their envelopes,
 * and links them in the verdict. */
#ifndef FEATURES_RIDERS_CARD_H
#define FEATURES_RIDERS_CARD_H

#include <stdint.h>

#include "core/crypto/card.h"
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
/* Reads the contact key in the envelope of this op, and returns false if it has none. */
bool card_read_contact(struct store *store, int64_t op, unsigned char out[HASH_SIZE]);

/* Hub: whether the op's envelope has another phone number than the card that its body names. A
 * finder does not know that number. Kiosks of release 8f451ba1 send none, and pass. */
bool card_has_other_phone(struct application *a);

/* These four are for effects. */
void card_end_one(struct application *a, const char *id);
/* Ends the old card, whose errands the new one lists from now on. */
void card_replace(struct application *a, const char *old, const char *id);
/* The card replaces those of its phone number that have no details and have already ended. */
void card_replace_plain(struct application *a, const char *id);
/* For the ops of release 8f451ba1: ends all cards of the phone number. `kept`, unless it is empty,
 * replaces them. */
void card_end_all(struct application *a, const char *id, const char *kept);

/* The keys that share a quota: a phone number's, and those of its cards. A new card neither renews
 * a quota nor loses what was counted. */
enum { HOLDER_KEYS_MAX = 64 };
struct holder {
    unsigned char keys[HOLDER_KEYS_MAX][HASH_SIZE];
    size_t n;
};
/* By any one of them, which comes first. A kiosk knows the cards that its hub has linked, and a
 * phone number's only until the hub has them. */
void card_find_holder(struct store *store, const unsigned char contact[HASH_SIZE],
                      struct holder *out);
/* Hub: tells the kiosks again which cards share a quota with this key, after that has changed. */
void card_mark_holder(struct store *store, const void *key);
/* The card itself, and then all that it has replaced, directly or not. `id` needs no terminator. */
void card_find_replaced(struct store *store, const void *id, struct holder *out);
bool card_has_successor(struct store *store, const char *id);
/* The row of the op whose envelope now says which errands this card had (card_errands.h). That op
 * made or stopped the card or its last successor. */
int64_t card_find_links_op(struct store *store, const char *id);
bool card_has_key(const struct holder *holder, const void *key);
void card_add_key(struct holder *holder, const void *key);

#endif
