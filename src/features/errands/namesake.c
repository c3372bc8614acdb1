#include "features/errands/namesake.h"

#include <string.h>

#include "base/str.h"
#include "base/utf8.h"
#include "core/content/catalogue/errands.h"
#include "core/content/diff/copy.h"
#include "core/i18n/msg/errands.h"
#include "core/i18n/word_list.h"
#include "features/errands/list.h"

const char *namesake_simplify(const char *name, struct arena *arena)
{
    name = errands_shorten_name(name, arena);
    for (const char *at; (at = word_list_find(MSG_ERRAND_WORDS_COMMAS, name)) != nullptr;) {
        name = arena_printf(arena, "%.*s%s", (int)(at - name), name,
                            at + word_list_measure_start(MSG_ERRAND_WORDS_COMMAS, at));
    }
    return name;
}

bool namesake_is_likely(const char *name, const char *old_name, const char *old_words)
{
    constexpr int LEAST_BYTES = 9;
    size_t len = strlen(name);
    for (const char *at = old_words; len > 0 && (at = strstr(at, name)) != nullptr; at++) {
        if ((at == old_words || at[-1] == ' ') && (at[len] == ' ' || at[len] == '\0')) {
            return true;
        }
    }
    return (len >= LEAST_BYTES && strstr(old_name, name) != nullptr) ||
           (strlen(old_name) >= LEAST_BYTES && strstr(name, old_name) != nullptr);
}

static const char *get_chinese(const json_t *object, const char *key)
{
    return json_text(json_object_get(object, key), LANG_ZH);
}

void namesake_take_over(json_t *page, const json_t *old, struct arena *arena)
{
    const char *name = get_chinese(page, "name"), *old_name = get_chinese(old, "name");
    const char *words = get_chinese(old, "found_by");
    const char *more = arena_printf(arena, "%s%s%s", words, words[0] != '\0' ? " " : "", old_name);
    words =
        strstr(name, old_name) == nullptr && utf8_count(more) <= ERRAND_WORDS_MAX ? more : words;
    if (str_equal(json_word(page, "icon"), NAMESAKE_USUAL_ICON)) {
        json_object_set(page, "icon", json_object_get(old, "icon"));
    }
    if (json_is_string(json_object_get(page, "name"))) {
        json_object_set_new(page, "name",
                            json_make_text(name, json_word(json_object_get(old, "name"), "en")));
    }
    if (words[0] != '\0' && json_object_get(page, "found_by") == nullptr) {
        json_object_set_new(
            page, "found_by",
            json_make_text(words, json_word(json_object_get(old, "found_by"), "en")));
    }
    json_t *card = json_object_get(page, "card");
    if (get_chinese(card, "topic")[0] == '\0') {
        json_object_set(card, "topic", json_object_get(json_object_get(old, "card"), "topic"));
    }
    /* An errand for all stations must not inherit the search subjects of one station's errand,
     * because the other stations lack those subjects. */
    if (json_word(page, "station")[0] != '\0' || json_word(old, "station")[0] == '\0') {
        json_object_set(page, "subjects", json_object_get(old, "subjects"));
    }
}
