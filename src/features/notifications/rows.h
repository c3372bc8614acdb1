/* The definitions about the outbox's database rows that the files of this folder share. */
#ifndef FEATURES_NOTIFICATIONS_ROWS_H
#define FEATURES_NOTIFICATIONS_ROWS_H

#include "core/store/internal.h"
#include "features/notifications/channel.h"
#include "features/notifications/notification.h"

/* The table channel_health has a row for a channel's texts or posts, and one for its calls, whose
 * key has this suffix. The column has_broken_calls marks the row for calls, whether or not they
 * fail. Release 78d5200c kept only one row, which therefore counts as the row for calls if they
 * were failing. */
#define ROWS_CALLS_ENDING "/call"
#define ROWS_HEALTH_OF(id) "IN(" id ", " id " || '" ROWS_CALLS_ENDING "')"

/* The prefix of the key "cannot_ask/CHANNEL/WAY" in the table meta. The key exists while the
 * provider refuses the channel's queries about outcomes. */
#define ROWS_META_CANNOT_ASK "cannot_ask/"

/* The topic of messages about the hub's health. The code that writes them disables the links in any
 * typed text. */
#define ROWS_TOPIC_HEALTH "health"

#define ROWS_PHONE_LIMIT_CODES                                                                     \
    "isv.BUSINESS_LIMIT_CONTROL LimitExceeded.PhoneNumber* LimitExceeded.DeliveryFrequencyLimit phone_limit"

#define ROWS_DUE_KIND "notifications"
#define ROWS_META_RESTORED "restored_at"

enum messaging_way rows_find_way(const char *name);
/* Inserts the message into the outbox for this channel, without any check. */
void rows_insert(struct store *store, const struct notification *notification, const char *channel,
                 instant now);
/* Gives a message that was queued or being sent its final state, and calls the features' `notified`
 * hooks unless it is withdrawn. A message that an earlier attempt may have delivered ends as
 * UNKNOWN instead of FAILED. */
void rows_finish(struct store *store, int64_t row, enum notification_state state, const char *code,
                 instant now);
/* Calls every feature's `notified` hook for the record that the message in this row is about. */
void rows_announce(struct store *store, int64_t row, instant now);
/* Queues a text or call with another provider, if there is one that may accept it. */
bool rows_reroute(struct store *store, int64_t row, instant now);
/* Whether this other provider has the row's template, and is not failing. */
bool rows_can_carry(struct store *store, int64_t row, const char *channel);
/* Calls every feature's `channels_changed`. */
void rows_announce_channels(struct store *store, instant now);
/* The daily job that deletes old rows. */
void rows_tidy(struct store *store, const struct due_row *due, instant now);

/* Begins a batch unless one is open, and sets *is_own if it did. Returns false if the database
 * cannot be written. */
bool rows_begin(struct store *store, bool *is_own);
/* Commits the batch if rows_begin began it, and logs a failure. */
void rows_end(struct store *store, bool is_own);

#endif
