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

/* A row marks a request that has yet to be looked at. Its time is when that is given up. */
#define STRAIGHT_DUE "job_straight"

/* In a batch, after an op `file`. */
void straight_hear(struct application *a);
/* In a batch. It needs the keys, because the estate of a door is encrypted. Returns whether it has
 * passed anything on. */
bool straight_catch_up(struct store *store, const struct hub_keys *keys, instant now);
void straight_forget(struct store *store, const struct due_row *due, instant now);

#endif
