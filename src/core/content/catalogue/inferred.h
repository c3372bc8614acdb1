/* Infers the values of content keys that are missing from content written for an older version of
 * the software. A station keeps its own content when it upgrades, and safety features must work
 * before an editor adds the keys. */
#ifndef CORE_CONTENT_CATALOGUE_INFERRED_H
#define CORE_CONTENT_CATALOGUE_INFERRED_H

#include "core/i18n/text.h"

struct json_t;

#define KEY_DANGER_TO_LIFE "danger_to_life"
enum { INFERRED_DANGER_MINUTES = 15 };

/* Returns whether `value`, a string or a text in several languages, contains one of the words of
 * the message `words`. That message lists them in lower case, separated by spaces. `value` may be
 * NULL. */
bool inferred_mentions(const struct json_t *value, enum msg words);
/* Returns whether the text, or its Chinese part, consists only of words from the message
 * `words`. */
bool inferred_says_only(const struct json_t *value, enum msg words);
/* Returns whether this urgency level of a request form means danger to life. Its key
 * `danger_to_life` decides. Without that key, the result is true if the level promises that
 * somebody arrives within 15 minutes. */
bool inferred_is_danger(const struct json_t *urgency);

#endif
