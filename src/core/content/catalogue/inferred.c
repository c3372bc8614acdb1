#include "core/content/catalogue/inferred.h"

#include <string.h>
#include <strings.h>

#include <jansson.h>

#include "base/str.h"

static bool has_any_word(const char *text, const char *words)
{
    for (const char *word = words; text != NULL && *word != '\0'; word += strspn(word, " ")) {
        size_t len = strcspn(word, " ");
        for (const char *at = text; len > 0 && *at != '\0'; at++) {
            if (strncasecmp(at, word, len) == 0) {
                return true;
            }
        }
        word += len;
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

/* The first release had no key `arrival`, and later ones do not require it. */
bool inferred_is_danger(const json_t *urgency)
{
    const json_t *key = json_object_get(urgency, KEY_DANGER_TO_LIFE);
    const json_t *within = json_object_get(urgency, "within");
    const char *unit = json_string_value(json_object_get(within, "unit"));
    if (key != NULL) {
        return json_is_true(key);
    }
    return unit != NULL && str_equal(unit, "minutes") &&
           json_integer_value(json_object_get(within, "n")) <= INFERRED_DANGER_MINUTES &&
           (json_is_true(json_object_get(urgency, "arrival")) ||
            inferred_mentions(json_object_get(urgency, "promise"), MSG_DANGER_ARRIVAL_WORDS));
}
