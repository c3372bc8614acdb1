/* Tests that every content key that staff can edit has a label and a hint, and that each of its
 * allowed values has a name, in both languages. A new key gets its form field without new code, so
 * only this test notices missing texts. */
#include <stdio.h>

#include "base/str.h"
#include "core/content/diff/editable.h"
#include "core/content/load/check.h"
#include "core/content/load/week.h"
#include "service/registry/features.h"
#include "support/check.h"

static void check_text(const char *text, const char *group, const char *outer, const char *name)
{
    bool is_there = text != nullptr && text[0] != '\0';
    if (!is_there) {
        (void)fprintf(stderr, "assets/lang needs %s.%s.%s\n", group, outer, name);
    }
    CHECK(is_there);
}

static void check_own_or_shared(enum lang lang, const char *group, const struct shape *shape,
                                const struct rule *rule)
{
    const char *own = key_words(lang, group, shape->word, rule->key);
    check_text(own != nullptr ? own : key_words(lang, group, "any", rule->key), group, shape->word,
               rule->key);
}

static size_t check_shape(const struct shape *shape, const struct editable_kind *editable,
                          enum lang lang);

/* Checks the editor's texts for one key and the keys nested in it. Returns the number of keys that
 * were checked. */
static size_t check_key(const struct shape *shape, const struct rule *rule, enum lang lang)
{
    const struct rule *value = rule;
    while (value->item != nullptr) {
        value = value->item;
    }
    check_own_or_shared(lang, "key", shape, rule);
    check_own_or_shared(lang, "key_hint", shape, rule);
    for (size_t i = 0; i < value->words.len; i++) {
        const char *word = value->words.list[i];
        check_text(key_words(lang, "key_word", rule->key, word), "key_word", rule->key, word);
    }
    /* The keys of weekly opening hours are skipped, because those have a form of their own. */
    return 1 + (value->shape != nullptr && value->shape != &week_shape
                    ? check_shape(value->shape, nullptr, lang)
                    : 0);
}

/* Checks the texts of each editable key of an object's schema, and returns their number. `editable`
 * is NULL for a nested object, whose `id` is never shown. */
static size_t check_shape(const struct shape *shape, const struct editable_kind *editable,
                          enum lang lang)
{
    size_t n = 0;
    for (size_t i = 0; i < shape->len; i++) {
        const struct rule *rule = &shape->rules[i];
        if (editable != nullptr ? !editable_is_fixed(editable, rule->key)
                                : !str_equal(rule->key, "id")) {
            n += check_key(shape, rule, lang);
        }
    }
    return n;
}

int main(void)
{
    for (size_t i = 0; editable_at(i) != nullptr; i++) {
        const struct shape *shape = editable_section(mechanisms, editable_at(i)->kind)->shape;
        CHECK(check_shape(shape, editable_at(i), LANG_ZH) > 0);
        CHECK(check_shape(shape, editable_at(i), LANG_EN) > 0);
    }
    return check_done();
}
