/* Asks the provider whether a call was heard or a text delivered. Nothing waits for the reply: the
 * row is SENT, and fails later if the provider says so. Private to this folder. */
#ifndef FEATURES_NOTIFICATIONS_PICKUP_H
#define FEATURES_NOTIFICATIONS_PICKUP_H

#include "features/notifications/rows.h"

/* Plans queries about the outcome of a message that the provider accepted under `call_id`, which is
 * "" if it cannot be queried. Only urgent messages, tests, and changes that a resident must learn
 * of are queried. */
void pickup_plan(struct store *store, int64_t row, const char *call_id, instant now);
/* Returns when the next query about a message's outcome is due, or 0. */
instant pickup_next_due(struct store *store);
/* Prepares at most `max` of the outcome queries that are due, and plans to repeat each a limited
 * number of times. A lost query therefore needs no handling, and never makes a channel fail. */
size_t pickup_claim(struct store *store, const struct hub_keys *keys, struct arena *arena,
                    instant now, struct delivery *out, size_t max);
/* Records the provider's reply about a message's outcome. A call that was not heard or a text that
 * was not delivered has told nobody, so its row fails. */
void pickup_settle(struct store *store, int64_t row, enum messaging_pickup pickup, instant now);
/* Forgets that the channel may not query outcomes. Call it when the channel's API key changes,
 * because the new key may have other rights. */
void pickup_forget_rights(struct store *store, const char *channel);

#endif
