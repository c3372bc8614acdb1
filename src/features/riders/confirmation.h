/* Lets staff confirm or stop a rider's card. Anybody can make a card with any phone number, and a
 * family may share one. So staff choose which card is stopped, and which new card lists its
 * errands.
 *
 *   card_confirm  card replaces by   The envelope has the old card's links (card_errands.h).
 *   card_confirm  card               A texted code has proved the number, which stops no card.
 *   card_stop     card by            The envelope keeps the phone number and the card's links.
 *
 * Release 8f451ba1 wrote `ends` instead of `replaces`, and a `card_stop` without `card`. Those ops
 * apply to all cards of the phone number. */
#ifndef FEATURES_RIDERS_CONFIRMATION_H
#define FEATURES_RIDERS_CONFIRMATION_H

#include "core/store/store.h"

/* The path of the staff page for blocking and replacing a lost card. */
#define CARD_CONFIRMATION_PATH "cards"
extern const struct ledger card_staff_page;

/* A stopped card can still be replaced for this many days. */
enum { CARD_STOP_KEPT_DAYS = 90 };

/* Returns whether the card with this key has replaced another. */
bool card_is_confirmed(struct store *store, const unsigned char key[HASH_SIZE]);

/* At the hub, inside a transaction: records that the holder of `card`, an unchecked id, has
 * verified the phone number whose hash is `contact`. Returns ERR_NOT_FOUND if the card is not
 * valid, or was issued for another phone number. */
enum status card_confirm_number(struct store *store, const char *card,
                                const unsigned char contact[HASH_SIZE], instant now) MUST_CHECK;

#endif
