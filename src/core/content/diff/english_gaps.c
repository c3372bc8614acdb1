#include "core/content/diff/english_gaps.h"

#include <string.h>

#include "base/str.h"
#include "base/utf8.h"
#include "core/content/catalogue/catalogue.h"
#include "core/content/load/check.h"
#include "core/i18n/msg/words_in_english.h"
#include "core/i18n/say.h"
#include "core/i18n/stock_answers.h"

constexpr size_t GAP_LABELS_MAX = 12;

struct gap_labels {
    const char *all[GAP_LABELS_MAX];
    size_t n;
};

struct gap_search {
    const struct wording *wording;
    struct gap_labels lost, missing;
    bool had_english_name;
    int entries; /* how many lists deep the search currently is */
};

static bool has_chinese(const char *text)
{
    for (size_t at = 0, len = strlen(text), bytes = 0; at < len; at += bytes) {
        if (utf8_is_chinese(utf8_next(text + at, len - at, &bytes))) {
            return true;
        }
    }
    return false;
}

static void add_label(struct gap_labels *labels, const char *label)
{
    for (size_t i = 0; i < labels->n; i++) {
        if (str_equal(labels->all[i], label)) {
            return;
        }
    }
    if (labels->n < GAP_LABELS_MAX) {
        labels->all[labels->n++] = label;
    }
}

static void search_text(struct gap_search *search, const char *label, const json_t *was,
                        const json_t *now)
{
    const char *chinese = json_text_only(now, LANG_ZH);
    if (json_text_only(now, LANG_EN)[0] != '\0' || !has_chinese(chinese) ||
        stock_answers_translate(chinese, search->wording->arena)[0] != '\0') {
        return;
    }
    /* Inside a list, a text is named by its first words, because all tiles or choices of a list
     * have the same label. */
    constexpr size_t QUOTED_MAX = 12;
    label = search->entries > 0 ? words_brief(search->wording, chinese, QUOTED_MAX) : label;
    if (json_text_only(was, LANG_EN)[0] != '\0' &&
        !str_equal(json_text_only(was, LANG_ZH), chinese)) {
        add_label(&search->lost, label);
    } else if (!search->had_english_name || !json_equal(was, now)) {
        add_label(&search->missing, label);
    }
}

/* Returns the entry of `earlier` that has the same id as `entry` or is equal to it, or else the
 * entry at the same position. */
static const json_t *find_earlier(const json_t *earlier, const json_t *entry, size_t place)
{
    const char *id = json_word(entry, "id");
    for (size_t i = 0; i < json_array_size(earlier); i++) {
        const json_t *one = json_array_get(earlier, i);
        if (id[0] != '\0' ? str_equal(json_word(one, "id"), id) : json_equal(one, entry)) {
            return one;
        }
    }
    return id[0] == '\0' ? json_array_get(earlier, place) : nullptr;
}

static void search_object(struct gap_search *search, const struct shape *shape, const json_t *was,
                          const json_t *now);

static void search_value(struct gap_search *search, const struct rule *rule, const char *label,
                         const json_t *was, const json_t *now)
{
    if (rule->type == VALUE_TEXT || rule->type == VALUE_BODY) {
        search_text(search, label, was, now);
    } else if (rule->type == VALUE_OBJECT) {
        search_object(search, rule->shape, was, now);
    }
    for (size_t i = 0; rule->type == VALUE_LIST && i < json_array_size(now); i++) {
        const json_t *entry = json_array_get(now, i);
        search->entries++;
        search_value(search, rule->item, label, find_earlier(was, entry, i), entry);
        search->entries--;
    }
}

static void search_object(struct gap_search *search, const struct shape *shape, const json_t *was,
                          const json_t *now)
{
    for (const struct rule *rule = shape->rules; rule < shape->rules + shape->len; rule++) {
        const json_t *value = json_object_get(now, rule->key);
        /* `found_by` is skipped, because it holds search words that no visitor reads. */
        if (value != nullptr && !str_equal(rule->key, "found_by")) {
            struct content_key key = content_key_of(shape, rule->key);
            const char *label = content_key_label(&key, search->wording->lang);
            search_value(search, rule, label != nullptr ? label : rule->key,
                         json_object_get(was, rule->key), value);
        }
    }
}

static bool has_english_name(const json_t *object)
{
    return json_text_only(json_object_get(object, "name"), LANG_EN)[0] != '\0' ||
           json_text_only(json_object_get(object, "title"), LANG_EN)[0] != '\0';
}

static const char *say_gaps(const struct wording *wording, enum msg words, const char *object,
                            const struct gap_labels *labels)
{
    return labels->n > 0 ? say(wording, words, object,
                               text_join(wording->arena, wording->lang, labels->all, labels->n))
                         : nullptr;
}

struct english_gaps english_gaps_find(const struct wording *wording, const char *name,
                                      const json_t *was, const json_t *now)
{
    if (was == now || json_equal(was, now)) {
        return (struct english_gaps){};
    }
    const struct sections sections = sections_gather(wording->features);
    const struct section *section = section_of_name(&sections, name);
    if (section == nullptr) {
        return (struct english_gaps){};
    }
    struct gap_search search = {wording, .had_english_name = has_english_name(was)};
    search_object(&search, section->shape, was, now);
    search.missing.n = has_english_name(now) ? search.missing.n : 0;
    const char *object = words_with_kind(wording, content_kind_word(section->kind), now);
    return (struct english_gaps){say_gaps(wording, MSG_ENGLISH_LOST, object, &search.lost),
                                 say_gaps(wording, MSG_ENGLISH_MISSING, object, &search.missing)};
}
