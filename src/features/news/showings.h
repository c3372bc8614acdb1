/* At the hub: after every op, stores the current details (such as time and status) of the tickets
 * that it touched, and records which of them their holders have seen (core/store/records/heard.h).
 * Looking at a ticket is not an op, so a kiosk's confirmation and the ticket's page on a phone
 * record that themselves. Staff pages and reprints record nothing. */
#ifndef FEATURES_NEWS_SHOWINGS_H
#define FEATURES_NEWS_SHOWINGS_H

#include "core/crypto/keys.h"
#include "core/store/store.h"

/* Finds out which residents with a changed ticket have asked to be told of changes by their
 * building rep. That preference is encrypted, and staff pages should not have to decrypt it for
 * every count. Call it in the writer thread's transaction. */
void showings_catch_up(struct store *store, const struct hub_keys *keys);

#endif
