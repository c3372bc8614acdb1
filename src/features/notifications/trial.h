/* The message with which a channel is tested. */
#ifndef FEATURES_NOTIFICATIONS_TRIAL_H
#define FEATURES_NOTIFICATIONS_TRIAL_H

#include "features/notifications/channel.h"
#include "features/notifications/templates.h"

struct application;

/* Returns the template with which to test this provider's texts or calls, or NULL if it has
 * none. */
const struct message_template *trial_template(struct store *store, const char *channel,
                                              enum messaging_way way);
/* Returns the test message, which is a post if `template` is NULL. The caller adds the id, the
 * phone and the template's id. */
struct messaging_message trial_message(const struct message_template *template, instant now,
                                       struct arena *arena);
/* Queues the message for a channel_test op. */
void trial_queue(struct application *a, const struct channel *channel);

#endif
