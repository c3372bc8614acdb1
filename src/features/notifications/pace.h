/* The rate limits for sending through a messaging channel. Private to this folder. */
#ifndef FEATURES_NOTIFICATIONS_PACE_H
#define FEATURES_NOTIFICATIONS_PACE_H

#include "features/notifications/rows.h"

/* Returned instead of a time if the channel must first get the response to an HTTP request that is
 * under way. */
#define PACE_NEVER INT64_MAX

/* When the channel can take its next message of this priority; it may be in the past. */
instant pace_channel_ready(struct store *store, const struct channel *channel,
                           enum notification_priority priority, instant now);
/* Returns whether more messages of this priority are queued than the channel's per-minute rate
 * limit has room for. */
bool pace_is_crowded(struct store *store, const struct channel *channel,
                     enum notification_priority priority, instant now);
/* Returns by how many seconds the clock is behind the last attempt to send; 0 unless it has been
 * set back. */
instant pace_find_setback(struct store *store, instant now);
/* After the clock was set back, moves the stored send times back too. Otherwise the rate limits
 * would hold everything up for that long. */
void pace_follow_setback(struct store *store, instant setback_s, instant now);
/* Whether the channel has sent as many texts to residents today as it may. */
bool pace_is_capped(struct store *store, const struct channel *channel, instant now);
/* Records an attempt to send, for the rate limits. `target` comes from pace_phone_target, or is
 * "". */
void pace_note_try(struct store *store, const struct channel *channel, int64_t row,
                   const char *target, enum notification_priority priority, instant now);

#endif
