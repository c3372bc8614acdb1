/* Tracks changes of the hub's network address, to explain why a kiosk is silent. A kiosk learns a
 * new address from its hub. A kiosk that was out of touch during the change keeps trying the former
 * address until it scans an enrolment code. */
#ifndef CORE_FLEET_ADDRESS_CHANGE_H
#define CORE_FLEET_ADDRESS_CHANGE_H

#include "base/arena.h"
#include "base/lang.h"
#include "core/fleet/address.h"

/* Returns whether the hub's network addresses `now` amount to a move: it is at an address that
 * kiosks did not know `before`. */
bool address_change_is_move(const struct addresses *before, const struct addresses *now);
/* Notes a change of the hub's addresses. Call this in the batch that stores the new addresses,
 * before it stores them. */
void address_change_note(struct store *store, const struct addresses *now);
/* Returns advice on reconnecting a silent kiosk, or NULL if the kiosk has been in touch since the
 * hub's address last changed. */
const char *address_change_advise(struct store *store, instant last_contact, enum lang lang,
                                  struct arena *arena);

#endif
