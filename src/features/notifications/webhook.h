/* Retries the events of a webhook, which differ from messages to people. The receiver recognises a
 * repeat by the id, and needs every event, so the hub tries for days, and staff can then send the
 * event again. */
#ifndef FEATURES_NOTIFICATIONS_WEBHOOK_H
#define FEATURES_NOTIFICATIONS_WEBHOOK_H

#include "features/notifications/notification.h"

enum { WEBHOOK_LASTS_S = 4 * DAY_S };

/* The pause after so many failed tries of this row, which are at least one. */
int webhook_pause_s(int64_t row, int tries);
/* In a batch. The events that are waiting for their next try become due. */
void webhook_wake(struct store *store, const char *channel, instant now);

/* How many of the station's events have ended without a success. */
int64_t webhook_count_undelivered(struct store *store, const char *channel, const char *station);
/* In a batch. Queues those again, each with its id and body. Staff asked for it at `asked_at`. */
void webhook_resend(struct store *store, const char *channel, const char *station, instant asked_at,
                    instant now);

#endif
