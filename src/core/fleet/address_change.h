/* Tracks changes of the hub's network address, to explain why a kiosk is silent. A kiosk learns a
 * new address from its hub. A kiosk that was out of touch during the change keeps trying the former
 * address until it scans an enrolment code. */
#ifndef CORE_FLEET_ADDRESS_CHANGE_H
#define CORE_FLEET_ADDRESS_CHANGE_H

#include "base/arena.h"
#include "base/lang.h"
#include "core/fleet/address.h"

/* Whether the hub is now at an address that kiosks did not know before. */
bool address_change_is_move(const struct addresses *before, const struct addresses *now);
/* Call this in the batch that stores the addresses, before it does so. */
void address_change_note(struct store *store, const struct addresses *now);
/* Returns the remedy for a silent kiosk, or NULL if it has been in touch since the last move. */
const char *address_change_advise(struct store *store, instant last_contact, enum lang lang,
                                  struct arena *arena);

#endif
