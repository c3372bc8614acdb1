/* Infers the values of keys that later releases have added and that older content lacks. A station
 * keeps its own content when it upgrades, and its safety must not wait for an editor. */
#ifndef CORE_CONTENT_CATALOGUE_INFERRED_H
#define CORE_CONTENT_CATALOGUE_INFERRED_H

#include "core/i18n/text.h"

struct json_t;

#define KEY_DANGER_TO_LIFE "danger_to_life"
enum { INFERRED_DANGER_MINUTES = 15 };

/* Whether this string, or any language of this text, contains one of the message's words. The
 * message has them in small letters and with spaces between them. `value` may be NULL. */
bool inferred_mentions(const struct json_t *value, enum msg words);
/* Whether the text, or its Chinese part, consists of nothing but such words. */
bool inferred_says_only(const struct json_t *value, enum msg words);
/* Whether this urgency of a request's row means danger to life. Its key says so, or else its
 * promise to arrive within 15 minutes. */
bool inferred_is_danger(const struct json_t *urgency);

#endif
