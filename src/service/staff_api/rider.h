/* What whoever holds a rider's card may know without a phone number. */
#ifndef SERVICE_STAFF_API_RIDER_H
#define SERVICE_STAFF_API_RIDER_H

#include "base/buf.h"
#include "core/store/store.h"

/* Hub: how that request of the card's holder stands which moved last, and how many of their
 * sightings staff have accepted, as long as envelopes tell whose they are:
 * {"programme":…,"title":{"zh","en"},"state":…, "accepted":…}, or {} when there is none; never one
 * in confidence. card: its id (core/crypto/card.h), may be hostile. Appends. */
void rider_put_last(struct store *store, const char *card, struct buf *out);

#endif
