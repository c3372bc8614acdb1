/* Hub: after every op, stores the true terms of the tickets that it has touched, and records what
 * the op has shown to their holders (core/store/records/heard.h). Looks are no ops, so a kiosk's
 * confirmation and the phone's page record them. Staff pages and reprints record nothing. */
#ifndef FEATURES_NEWS_SHOWINGS_H
#define FEATURES_NEWS_SHOWINGS_H

#include "core/crypto/keys.h"
#include "core/store/store.h"

/* In the writer's batch. Finds out which holders with news have asked for a building head to bring
 * it. That wish is encrypted, and staff pages should not have to decrypt it for every count. */
void showings_catch_up(struct store *store, const struct hub_keys *keys);

#endif
