/* Hub: which errands belong to a card. An errand names its card inside its envelope, or has the
 * card's id as its contact key, so erasing the errand also erases the link.
 *
 * Most errands are found by the card's phone number. The card's details name the others in the
 * object CARD_LINKS, whose keys are tickets, and earlier contact keys in hexadecimal. A ticket
 * that the holder added with its slip has the time of that as its value. It leaves the card when
 * staff void the slip, because a finder may have added it. */
#ifndef FEATURES_RIDERS_CARD_ERRANDS_H
#define FEATURES_RIDERS_CARD_ERRANDS_H

#include <jansson.h>

#include "core/crypto/card.h"
#include "core/crypto/keys.h"
#include "core/store/store.h"

#define CARD_LINKS "card_links"
/* The key under which a card's details record when staff last corrected its "phone" and "door". */
#define CARD_CORRECTED "card_corrected"

/* Returns the personal details saved on a card, from the envelope of the op in row `op` and those
 * of later additions, or NULL if they are erased. They always have the key CARD_LINKS. The caller
 * releases them. */
json_t *card_open_details(struct store *store, const struct hub_keys *keys, int64_t op);

struct card_errands {
    const int64_t *ops; /* the rows of the ops, newest first, in the arena */
    size_t n;
};
/* Returns the op rows of the tickets (requests, bookings and so on) with which this card, or a card
 * that it replaced, was issued or used. */
struct card_errands card_find_errands(struct store *store, const struct hub_keys *keys,
                                      const char *card, struct arena *arena);

struct holder;
/* Finds the cards whose details are erased but which filled this phone number into tickets that are
 * still kept. A card that was replaced counts as its last successor. */
void card_find_erased(struct store *store, const struct hub_keys *keys,
                      const unsigned char phone[HASH_SIZE], struct holder *out);

/* Finds the card that was issued or used with the ticket whose op is in row `op`. That card may no
 * longer be valid. */
bool card_find_of_errand(struct store *store, const struct hub_keys *keys, int64_t op,
                         char card[CARD_ID_SIZE]);

#endif
