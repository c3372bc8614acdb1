/* Staff put a ticket on a resident's card, which then lists it like its own errands.
 *
 *   card_link  card by   The envelope names the ticket in CARD_LINKS (card_errands.h), and is
 *                        erased with the card's. */
#ifndef FEATURES_RIDERS_CARD_LINK_H
#define FEATURES_RIDERS_CARD_LINK_H

#include "core/store/store.h"

/* The path of the staff page that links a ticket to a card. The caller appends the ticket
 * number. */
#define CARD_LINK_PATH "card_link/"

/* At the hub: returns whether staff may link this ticket to a resident's card. */
bool card_link_is_offered(struct store *store, const char *ticket);

#endif
