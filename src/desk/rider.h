/* What whoever holds a rider's card may know without a phone number. */
#ifndef DESK_RIDER_H
#define DESK_RIDER_H

#include "base/buf.h"
#include "store/store.h"

/* Hub: how that request of the card's holder stands which moved last, and how many of their
 * sightings staff have accepted, as long as envelopes tell whose they are:
 * {"programme":…,"title":{"zh","en"},"state":…, "accepted":…}, or {} when there is none; never one
 * in confidence. card: its id (trust/card.h), may be hostile. Appends. */
void rider_put_last(struct store *store, const char *card, struct buf *out);

#endif
