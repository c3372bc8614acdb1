/* Sends news about the alarm chain or a drill, by chat robot or text message and never to a
 * webhook. A second message with the same key adds nothing. Private to this folder. Call these
 * functions in a batch. */
#ifndef FEATURES_ALARM_CHAIN_TELL_H
#define FEATURES_ALARM_CHAIN_TELL_H

#include "core/i18n/text.h"
#include "features/escalation/message.h"

/* Returns a group chat message: a first line with the tag and the station's name, followed by
 * `text`. */
const char *tell_add_head(const struct message_context *context, enum msg tag, const char *text);
void tell_post(const struct message_context *context, const char *key, enum msg tag,
               const char *text);
/* Returns whether a chat robot has accepted the post with this key, or is likely to soon. */
bool tell_is_posted(const struct message_context *context, const char *key);
/* Texts the station's managers. The message says only that `count` things wait on the staff web
 * page. */
void tell_text_managers(const struct message_context *context, const char *key, int count);
/* Texts the staff on duty, or the managers if nobody on duty can be texted. */
void tell_text_on_duty(const struct message_context *context, const char *key);

#endif
