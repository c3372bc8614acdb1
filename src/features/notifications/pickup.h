/* Asks the provider whether a call was heard or a text delivered. Nothing waits for the reply: the
 * row is SENT, and fails later if the provider says so. Private to this folder. */
#ifndef FEATURES_NOTIFICATIONS_PICKUP_H
#define FEATURES_NOTIFICATIONS_PICKUP_H

#include "features/notifications/rows.h"

/* The provider has accepted the row's message under this id, which is "" if it cannot be asked.
 * Questions are planned for urgent messages, tests, and changes that a resident must learn of. */
void pickup_plan(struct store *store, int64_t row, const char *call_id, instant now);
/* When the next question is due, or 0. */
instant pickup_next_due(struct store *store);
/* Makes at most `max` of the questions that are due, and plans to repeat each a limited number of
 * times. A question that is lost therefore needs no settling, and never makes a channel fail. */
size_t pickup_claim(struct store *store, const struct hub_keys *keys, struct arena *arena,
                    instant now, struct delivery *out, size_t max);
/* A call that was not heard, or a text that was not delivered, has told nobody, so its row fails.
 */
void pickup_settle(struct store *store, int64_t row, enum messaging_pickup pickup, instant now);
/* Call it when the channel's key changes, because the new key may have other rights. */
void pickup_forget_rights(struct store *store, const char *channel);

#endif
