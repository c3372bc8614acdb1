/* Riders: cards that are lost and made anew, check-ins at any terminal, and what must hold of them.
 */
#ifndef SYSTEM_SIM_RIDERS_H
#define SYSTEM_SIM_RIDERS_H

#include "core/crypto/card.h"
#include "world.h"

/* A visitor gets a card, or has lost theirs. Appends the op's body. */
void riders_say_card(struct rng *rng, struct buf *body);
/* Picks a card with saved details that this kiosk takes to be in force; false: it knows none. */
bool riders_pick_saved(struct kiosk_node *kiosk, struct rng *rng, char id[CARD_ID_SIZE]);
/* … checks in: takes the phone number's key out of the envelope and puts the card's in. */
void riders_say_present(int visitor, struct buf *body, struct envelope *envelope);
/* Somebody finds an old card and scans it there: it stays dead where it was known as such. */
void riders_scan(struct world *world, struct kiosk_node *kiosk, struct rng *rng);
/* The hub's books, when all is quiet. */
void riders_check(struct world *world, struct db *db);

#endif
