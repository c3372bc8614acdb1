/* The operator's switch that lets residents act from their phones (yizhan-hub --phones). The hub
 * stores it at every start, as a setting, so that staff pages, yizhanctl and kiosks can read it
 * too. */
#ifndef SERVICE_PUBLIC_SWITCH_H
#define SERVICE_PUBLIC_SWITCH_H

#include "core/store/store.h"

bool public_switch_is_on(struct store *store);
/* Whether the QR code of a ticket opens a page on which a phone can act. `store` may be NULL. */
bool public_switch_reaches_tickets(struct store *store);
/* Returns whether a ticket's page on a phone can add photos to a request of this kind. */
struct catalogue;
bool public_switch_takes_photos(const struct catalogue *catalogue, const char *kind);
enum status public_switch_set(struct store *store, bool is_on) MUST_CHECK;

#endif
