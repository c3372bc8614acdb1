/* Passes a new request on to the partner that a route sends it straight to. The hub does this when
 * the request arrives, so it makes no difference where it was filed, or how long ago.
 *
 * An urgent request gets its job but stays untaken. The ladder therefore calls staff, and whoever
 * takes it is responsible. Any other is given to a member, and stays with staff if there is none.
 */
#ifndef FEATURES_ESCALATION_STRAIGHT_H
#define FEATURES_ESCALATION_STRAIGHT_H

#include "core/crypto/keys.h"
#include "core/store/mechanism.h"

/* A timer of this kind marks a request that has yet to be checked for a routing rule that passes it
 * straight to a partner. The timer fires when the hub gives up on that check. */
#define STRAIGHT_DUE "job_straight"

/* Marks a new request to be checked for a route that passes it straight to a partner. Call it in a
 * batch, after an op `file`. */
void straight_hear(struct application *a);
/* Passes the marked requests on to their partners, and returns whether it passed any. It needs the
 * keys, because the estate of an address is encrypted. Call it in a batch. */
bool straight_catch_up(struct store *store, const struct hub_keys *keys, instant now);
void straight_forget(struct store *store, const struct due_row *due, instant now);

#endif
