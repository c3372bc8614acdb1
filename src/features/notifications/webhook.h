/* Retries the events of a webhook, which differ from messages to people. The receiver recognises a
 * repeat by the id, and needs every event, so the hub tries for days, and staff can then send the
 * event again. */
#ifndef FEATURES_NOTIFICATIONS_WEBHOOK_H
#define FEATURES_NOTIFICATIONS_WEBHOOK_H

#include "features/notifications/notification.h"

enum { WEBHOOK_LASTS_S = 4 * DAY_S };

/* Returns the seconds to wait after `tries` failed tries of this row, which is at least 1. */
int webhook_pause_s(int64_t row, int tries);
/* Makes the webhook's events that are waiting for their next try due now. Call it in a batch. */
void webhook_wake(struct store *store, const char *channel, instant now);

/* Returns how many of the station's events this webhook has given up delivering. */
int64_t webhook_count_undelivered(struct store *store, const char *channel, const char *station);
/* Queues the station's undelivered events again, each with its original id and body, in a batch.
 * Staff asked for that at `asked_at`. */
void webhook_resend(struct store *store, const char *channel, const char *station, instant asked_at,
                    instant now);

#endif
