#include "core/content/diff/describe.h"

#include <string.h>

#include "base/str.h"
#include "core/content/load/check.h"
#include "core/content/load/week.h"
#include "core/i18n/opening_words.h"

#define SAY(wording, msg, ...) text_fmt((wording)->arena, (wording)->lang, msg, __VA_ARGS__)

/* A key of a shape. An entry of a list has the key of the list and the rule of its entries. */
struct slot {
    const struct shape *shape;
    const char *key;
    const struct rule *rule;
};

static struct content_key key_of(struct slot slot)
{
    struct content_key key = {.shape = slot.shape->word, .rule = slot.rule};
    (void)str_copy(key.name, sizeof key.name, slot.key);
    return key;
}

static const char *label_of(const struct wording *wording, struct slot slot)
{
    const char *label = key_words(wording->lang, "key", slot.shape->word, slot.key);
    label = label != NULL ? label : key_words(wording->lang, "key", "any", slot.key);
    return label != NULL ? label : slot.key;
}

static const char *join(const struct wording *wording, const char *list, const char *more)
{
    return list[0] == '\0' ? more
           : more[0] == '\0'
               ? list
               : text_join(wording->arena, wording->lang, (const char *[]){list, more}, 2);
}

static const char *name_target(const struct wording *wording, uint64_t kinds, const char *id)
{
#define WORD(name, word) word,
    static const char *const words[] = {CONTENT_KIND_LIST(WORD)};
#undef WORD
    for (int kind = 0; kind < CONTENT_KIND_COUNT; kind++) {
        const json_t *object =
            (kinds >> kind & 1U) != 0 ? copy_object(wording->copy, words[kind], id) : NULL;
        if (object != NULL) {
            return words_of_object(wording, words[kind], object);
        }
    }
    return text_get(wording->lang, MSG_EDIT_OF_GONE);
}

static const char *name_entry(const struct wording *wording, const json_t *entry)
{
    static const char *const keys[] = {"name", "label", "heading", "word", "text"};
    for (size_t i = 0; i < sizeof keys / sizeof keys[0]; i++) {
        const char *name = json_text(json_object_get(entry, keys[i]), wording->lang);
        if (name[0] != '\0') {
            return arena_strdup(wording->arena, name);
        }
    }
    const json_t *number = json_object_get(entry, "number"), *date = json_object_get(entry, "date");
    return number != NULL ? text_number(wording->arena, json_integer_value(number))
           : date != NULL ? words_of_day(wording, json_day(date))
                          : words_of_span(wording, entry);
}

static const char *say_value(const struct wording *wording, struct slot slot, const json_t *value);

static const char *say_parts(const struct wording *wording, struct slot slot, const json_t *value)
{
    const struct shape *shape = slot.rule->shape;
    const char *words = "";
    for (size_t i = 0; slot.rule->type == VALUE_LIST && i < json_array_size(value); i++) {
        const char *one = say_value(wording, (struct slot){slot.shape, slot.key, slot.rule->item},
                                    json_array_get(value, i));
        words = join(wording, words, one != NULL ? one : "");
    }
    for (size_t i = 0; slot.rule->type == VALUE_OBJECT && i < shape->len; i++) {
        struct slot inner = {shape, shape->rules[i].key, &shape->rules[i]};
        const json_t *member = json_object_get(value, inner.key);
        const char *one = member != NULL ? say_value(wording, inner, member) : NULL;
        if (one != NULL) {
            words = join(wording, words,
                         arena_printf(wording->arena, "%s %s", label_of(wording, inner), one));
        }
    }
    return words[0] != '\0' ? words : NULL;
}

/* Returns NULL for a value that is only an id or a hash. */
static const char *say_value(const struct wording *wording, struct slot slot, const json_t *value)
{
    enum { TEXT_MOST = 40 };
    struct content_key key = key_of(slot);
    const char *word = json_is_string(value) ? json_string_value(value) : "";
    switch (slot.rule->type) {
    case VALUE_FLAG:
        return text_get(wording->lang, json_is_true(value) ? MSG_EDIT_YES : MSG_EDIT_NO);
    case VALUE_INT:
        return text_number(wording->arena, json_integer_value(value));
    case VALUE_TENTHS:
        return arena_printf(wording->arena, "%d.%d", (int)json_integer_value(value) / 10,
                            (int)json_integer_value(value) % 10);
    case VALUE_DATE:
        return words_of_day(wording, json_day(value));
    case VALUE_WORD:
        return arena_strdup(wording->arena, content_key_word(&key, wording->lang, word));
    case VALUE_ICON:
        return text_word(wording->lang, "icon", word);
    case VALUE_REF:
        return name_target(wording, slot.rule->refs, word);
    case VALUE_ID:
        if (str_equal(slot.key, "declines")) {
            return name_target(wording, KIND(REQUEST) | KIND(JOT), word);
        }
        return str_equal(slot.key, "category") ? name_target(wording, KIND(CATEGORY), word) : NULL;
    case VALUE_NAME:
        if (str_equal(slot.key, "of")) {
            return name_target(wording, UINT64_MAX, word);
        }
        return str_equal(slot.key, "ref")
                   ? name_target(wording, KIND(REQUEST) | KIND(SERIES) | KIND(PAGE), word)
                   : NULL;
    case VALUE_OBJECT:
        return name_entry(wording, value)[0] != '\0' ? name_entry(wording, value)
                                                     : say_parts(wording, slot, value);
    case VALUE_LIST:
        return say_parts(wording, slot, value);
    default:
        return str_equal(slot.key, "picture")
                   ? NULL
                   : words_brief(wording, json_text(value, wording->lang), TEXT_MOST);
    }
}

static const char *say_change(const struct wording *wording, struct slot slot, const json_t *was,
                              const json_t *now);

static const char *say_members(const struct wording *wording, const struct shape *shape,
                               const json_t *was, const json_t *now)
{
    const char *words = "";
    for (size_t i = 0; i < shape->len; i++) {
        struct slot inner = {shape, shape->rules[i].key, &shape->rules[i]};
        const json_t *a = json_object_get(was, inner.key), *b = json_object_get(now, inner.key);
        if (a != b && !json_equal(a, b)) {
            words = join(wording, words, say_change(wording, inner, a, b));
        }
    }
    return words;
}

/* Returns the list's version of the entry: the same one, or else one with its id or its name. */
static const json_t *find_entry(const struct wording *wording, const json_t *list,
                                const json_t *entry)
{
    const json_t *found = NULL;
    const char *id = json_word(entry, "id"), *name = name_entry(wording, entry);
    for (size_t i = 0; i < json_array_size(list); i++) {
        const json_t *other = json_array_get(list, i);
        if (json_equal(other, entry)) {
            return other;
        }
        if (id[0] != '\0' ? str_equal(json_word(other, "id"), id)
                          : name[0] != '\0' && str_equal(name_entry(wording, other), name)) {
            found = other;
        }
    }
    return found;
}

static const char *say_entries(const struct wording *wording, struct slot slot, const json_t *was,
                               const json_t *now)
{
    const char *label = label_of(wording, slot), *words = "";
    for (int is_new = 1; is_new >= 0; is_new--) {
        const json_t *list = is_new ? now : was;
        json_t *alone = json_array();
        for (size_t i = 0; i < json_array_size(list); i++) {
            json_t *entry = json_array_get(list, i);
            const json_t *other = find_entry(wording, is_new ? was : now, entry);
            if (other == NULL) {
                json_array_append(alone, entry);
            } else if (is_new && slot.rule->item->shape != NULL && !json_equal(other, entry)) {
                words = join(wording, words,
                             SAY(wording, MSG_EDIT_OF_TILE, name_entry(wording, entry),
                                 say_members(wording, slot.rule->item->shape, other, entry)));
            }
        }
        const char *names = say_parts(wording, slot, alone);
        if (names == NULL && json_array_size(alone) > 0) { /* they are only ids */
            words = SAY(wording, MSG_EDIT_OTHERWISE, label);
        } else if (names != NULL) {
            words = join(wording, words,
                         SAY(wording, is_new ? MSG_EDIT_ADDED : MSG_EDIT_TAKEN, label, names));
        }
        json_decref(alone);
    }
    return words[0] != '\0' ? words : SAY(wording, MSG_EDIT_REORDERED, label);
}

static const char *say_change(const struct wording *wording, struct slot slot, const json_t *was,
                              const json_t *now)
{
    const char *label = label_of(wording, slot);
    if (slot.rule->type == VALUE_LIST) {
        return say_entries(wording, slot, was, now);
    }
    if (slot.rule->type == VALUE_OBJECT && was != NULL && now != NULL) {
        return say_members(wording, slot.rule->shape, was, now);
    }
    struct wording in = *wording;
    if (json_is_object(was) || json_is_object(now)) {
        /* Quote a text in a language in which it has changed. */
        bool is_same = str_equal(json_text(was, in.lang), json_text(now, in.lang));
        bool is_text = slot.rule->type != VALUE_OBJECT;
        in.lang = is_same && is_text ? (in.lang == LANG_ZH ? LANG_EN : LANG_ZH) : in.lang;
    }
    bool is_flag = slot.rule->type == VALUE_FLAG;
    const char *from = was != NULL && !is_flag ? say_value(&in, slot, was) : "";
    const char *to = now != NULL || is_flag ? say_value(&in, slot, now) : "";
    if (from == NULL || to == NULL || str_equal(from, to)) {
        return SAY(wording, MSG_EDIT_OTHERWISE, label);
    }
    return from[0] == '\0' ? SAY(wording, MSG_EDIT_SET_NEW, label, to)
           : to[0] == '\0' ? SAY(wording, MSG_EDIT_TAKEN, label, from)
                           : SAY(wording, MSG_EDIT_SET, label, from, to);
}

static const char *say_week(const struct wording *wording, const json_t *json)
{
    struct opening_week week;
    if (!week_read_json(json, &week)) {
        return "";
    }
    const char *words = opening_say_week(wording->arena, wording->lang, &week);
    return week.has_shifted_as_monday ? SAY(wording, MSG_HOURS_JOIN_KINDS, words,
                                            text_get(wording->lang, MSG_KEY_WEEK_SHIFTED_AS_MONDAY))
                                      : words;
}

static const char *say_week_change(const struct wording *wording, const char *label,
                                   const json_t *was, const json_t *now)
{
    const char *from = say_week(wording, was), *to = say_week(wording, now);
    return was == NULL   ? SAY(wording, MSG_EDIT_SET_NEW, label, to)
           : now == NULL ? SAY(wording, MSG_EDIT_TAKEN, label, from)
                         : SAY(wording, MSG_EDIT_SET, label, from, to);
}

const char *describe_edit(const struct wording *wording, const struct editable_key *key,
                          const struct edit *edit)
{
    enum { SENTENCE_MOST = 240 };
    struct slot slot = {key->shape, key->rule->key, key->rule};
    /* An earlier publication may have set the same value already. */
    const json_t *was = json_equal(edit->was, edit->now) ? NULL : edit->was;
    if (edit_is_shortened(edit)) {
        return SAY(wording, MSG_EDIT_OTHERWISE, label_of(wording, slot));
    }
    if (slot.rule->shape == &week_shape) {
        return say_week_change(wording, label_of(wording, slot), was, edit->now);
    }
    return words_brief(wording, say_change(wording, slot, was, edit->now), SENTENCE_MOST);
}
