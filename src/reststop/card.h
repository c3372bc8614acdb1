/* Riders' cards (domain/rider.h). Every terminal has the ids of all, so that one is known wherever
 * it is scanned; of two that were made for one phone number the later one is in force, which the
 * hub finds out by the contact keys in their envelopes and says in the verdict. */
#ifndef RESTSTOP_CARD_H
#define RESTSTOP_CARD_H

#include <stdint.h>

#include "domain/rider.h"
#include "store/store.h"

/* How it stands as far as this node knows. id: of trust/card.h. */
enum card_standing card_find(struct store *store, const char *id, instant now);

#endif
