/* Anybody can make a card with any phone number, so a card shows only its own errands. It also
 * shows those of the number's earlier cards once staff or a texted code have confirmed the number.
 * The next card starts unconfirmed again. Only the hub knows which cards are confirmed.
 *
 *   card_confirm  card [by] [ends]   Without `by`, the hub has checked a texted code. With `ends`,
 *                                    the number's other cards end.
 *   card_stop     by                 ends all cards of the phone number in its envelope */
#ifndef FEATURES_RIDERS_CONFIRMATION_H
#define FEATURES_RIDERS_CONFIRMATION_H

#include "core/store/store.h"

/* The path of the staff page. */
#define CARD_CONFIRMATION_PATH "cards"

/* Returns whether the card with this contact key is confirmed and has not been replaced. It is
 * false for a phone number's key. */
bool card_is_confirmed(struct store *store, const unsigned char key[HASH_SIZE]);

/* Hub, in a batch: records that the holder of `card`, which is any text, has proved the number with
 * this contact key. ERR_NOT_FOUND: the card is not in force, or was made with another number. */
enum status card_confirm_number(struct store *store, const char *card,
                                const unsigned char contact[HASH_SIZE], instant now) MUST_CHECK;

#endif
