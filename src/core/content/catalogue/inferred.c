#include "core/content/catalogue/inferred.h"

#include <string.h>
#include <strings.h>

#include <jansson.h>

#include "base/str.h"
#include "core/i18n/msg/intake.h"

/* Returns the length of the entry of `words` with which the text begins, or 0. */
static size_t measure_word(const char *text, const char *words)
{
    for (const char *word = words; *word != '\0'; word += strspn(word, " ")) {
        size_t len = strcspn(word, " ");
        if (strncasecmp(text, word, len) == 0) {
            return len;
        }
        word += len;
    }
    return 0;
}

static bool has_any_word(const char *text, const char *words)
{
    for (const char *at = text; at != nullptr && *at != '\0'; at++) {
        if (measure_word(at, words) > 0) {
            return true;
        }
    }
    return false;
}

bool inferred_mentions(const json_t *value, enum msg words)
{
    const json_t *parts[] = {value, json_object_get(value, "zh"), json_object_get(value, "en")};
    for (size_t i = 0; i < sizeof parts / sizeof parts[0]; i++) {
        for (int lang = 0; lang < LANG_COUNT; lang++) {
            if (has_any_word(json_string_value(parts[i]), text_get((enum lang)lang, words))) {
                return true;
            }
        }
    }
    return false;
}

bool inferred_says_only(const json_t *value, enum msg words)
{
    const char *text =
        json_string_value(json_is_object(value) ? json_object_get(value, "zh") : value);
    for (size_t len = 1; text != nullptr && len > 0; text += len) {
        len = strspn(text, " ");
        for (int lang = 0; len == 0 && lang < LANG_COUNT; lang++) {
            len = measure_word(text, text_get((enum lang)lang, words));
        }
    }
    return text != nullptr && *text == '\0';
}

/* A promise to arrive is recognised by the key `arrival`, or else by the wording of `promise`. The
 * key alone is not enough, because content from the software's first version lacks it, and it has
 * been optional since. */
bool inferred_is_danger(const json_t *urgency)
{
    const json_t *key = json_object_get(urgency, KEY_DANGER_TO_LIFE);
    const json_t *within = json_object_get(urgency, "within");
    const char *unit = json_string_value(json_object_get(within, "unit"));
    if (key != nullptr) {
        return json_is_true(key);
    }
    return unit != nullptr && str_equal(unit, "minutes") &&
           json_integer_value(json_object_get(within, "n")) <= INFERRED_DANGER_MINUTES &&
           (json_is_true(json_object_get(urgency, "arrival")) ||
            inferred_mentions(json_object_get(urgency, "promise"), MSG_DANGER_ARRIVAL_WORDS));
}
