/* The hub copies a card's saved details into the envelope of an errand, so no kiosk reads them and
 * no reader of a ticket has to know about cards.
 *
 * A card's envelope has "phone", and may have "notify", "name" and "address", "full_name",
 * "children", the answer "door" in "fields" and "shown", and the "ticket" that offered the card.
 * The op `card_add` (card parts) brings further ones in an envelope that is erased with the card's.
 * With no parts, it only puts a ticket on the card (CARD_LINKS in card_errands.h).
 *
 * The errand's body has only "by_card", an enum card_use. Its envelope has the "card", and says in
 * "fill" what the form needs beside the phone number: "name" (which of the two), "children", and
 * "door" and "question" (the id and the label of that field). */
#ifndef FEATURES_RIDERS_CARD_FILL_H
#define FEATURES_RIDERS_CARD_FILL_H

#include "core/crypto/keys.h"
#include "core/crypto/personal.h"
#include "core/store/store.h"

struct card_filling {
    struct envelope envelope;
    unsigned char *box; /* The newly encrypted data, which the caller frees. */
    /* the estate of the address saved on the card, for apply_context */
    char estate[CONTENT_ID_SIZE];
};

/* Fills in an op's personal details from the visitor's card that it names. Returns the envelope to
 * apply the op with: `sent`, which may be NULL, or the one in *out. A card that is no longer valid
 * fills in nothing, and the ticket then has no contact details. */
const struct envelope *card_fill(struct store *store, const struct hub_keys *keys, const char *body,
                                 const struct envelope *sent, struct card_filling *out);

/* Derives an envelope's contact key (the hash of its phone number) again, which takes tens of
 * milliseconds. An op that its kiosk sends again after a restore has lost that key, without which
 * nobody could block or replace a card. */
void card_recover_contact(struct store *store, const struct hub_keys *keys,
                          const struct contact_cost *cost, struct envelope *envelope);

/* At the hub: sets the grid (网格) of the request in row `op`, whose address came from a card and
 * is in this estate. */
void card_fill_set_grid(struct store *store, int64_t op, const char *estate);

/* At the hub, inside a transaction: fills in card details for the envelopes that had to wait. A
 * long voice note follows its op in parts, and a restored hub may receive a ticket before its
 * card. */
void card_fill_catch_up(struct store *store, const struct hub_keys *keys,
                        const struct contact_cost *cost);

#endif
