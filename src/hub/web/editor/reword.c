/* Rewords the content checker's messages for the editor. The checker quotes keys as a file spells
 * them, and a form should quote their fields' labels. */
#include <string.h>

#include "base/str.h"
#include "base/utf8.h"
#include "core/i18n/msg/editor.h"
#include "hub/web/editor/sheet.h"

static const char *const quotes[][2] = {{"\u201c", "\u201d"}, {"\"", "\""}};

static const struct shape *find_inner(const struct rule *rule)
{
    const struct rule *one = rule != nullptr && rule->item != nullptr ? rule->item : rule;
    return one != nullptr && one->type == VALUE_OBJECT ? one->shape : nullptr;
}

/* Returns the schema (shape) of the innermost object along `path` that has `key`, or else that of
 * an object nested directly inside it. Returns NULL if there is none. */
static const struct shape *find_owner(const struct shape *shape, const char *path, const char *key,
                                      struct arena *arena)
{
    path += strspn(path, ".0123456789");
    size_t len = strcspn(path, ".");
    const struct shape *inner = find_inner(rule_find(shape, arena_strndup(arena, path, len)));
    const struct shape *owner =
        inner != nullptr ? find_owner(inner, path + len, key, arena) : nullptr;
    if (owner != nullptr || rule_find(shape, key) != nullptr) {
        return owner != nullptr ? owner : shape;
    }
    for (size_t i = 0; owner == nullptr && i < shape->len; i++) {
        inner = find_inner(&shape->rules[i]);
        owner = inner != nullptr && rule_find(inner, key) != nullptr ? inner : nullptr;
    }
    return owner;
}

/* Rewords a quotation of the form "KEY" or "KEY: VALUE" from the content checker with the labels
 * that the form shows. Any other text is returned unchanged. */
static const char *reword_quoted(const struct sheet *sheet, const char *path, const char *quoted)
{
    size_t len = strcspn(quoted, ":");
    const char *name = arena_strndup(sheet->arena, quoted, len);
    const char *value = quoted + len + strspn(quoted + len, ": ");
    const struct shape *owner = find_owner(sheet->shape, path, name, sheet->arena);
    if (owner == nullptr) {
        return quoted;
    }
    const struct rule *rule = rule_find(owner, name);
    const char *label = sheet_label(sheet, (struct level){.shape = owner}, rule);
    if (value[0] == '\0' || str_equal(value, "true")) {
        return label;
    }
    struct content_key key = content_key_of(owner, name);
    for (size_t i = 0; i < rule->words.len; i++) {
        if (str_equal(rule->words.list[i], value)) {
            return arena_printf(sheet->arena, "%s: %s", label,
                                content_key_word(&key, sheet->lang, value));
        }
    }
    return arena_printf(sheet->arena, "%s: %s", label, value);
}

/* If an event ends before it starts, extends the error to suggest that it may run overnight. */
static const char *offer_overnight(const struct sheet *sheet, const char *path, const char *text)
{
    bool can_be = str_equal(path, "ends") && rule_find(sheet->shape, "overnight") != nullptr &&
                  sheet->kind != CONTENT_ROOM && values_get(sheet->values, "ends")[0] != '\0' &&
                  values_get(sheet->values, "overnight")[0] == '\0';
    bool is_front = key_list_has(key_form_of(sheet->shape).front, "overnight");
    enum msg offer = is_front ? MSG_EDITOR_OR_OVERNIGHT : MSG_EDITOR_OR_OVERNIGHT_FOLDED;
    return can_be ? text_fmt(sheet->arena, sheet->lang, offer, text) : text;
}

/* Returns the schema (shape) of the nested object that holds the last key of the dotted `path`, or
 * NULL. */
static const struct shape *find_holder(const struct shape *shape, const char *path,
                                       struct arena *arena)
{
    for (const char *dot; shape != nullptr && (dot = strchr(path, '.')) != nullptr;) {
        shape = find_inner(rule_find(shape, arena_strndup(arena, path, (size_t)(dot - path))));
        path = dot + strspn(dot, ".0123456789");
    }
    return shape;
}

static const char *say_excess(const struct sheet *sheet, const struct rule *rule, const char *text,
                              enum lang of)
{
    int64_t excess = (int64_t)utf8_count(text) - rule_most(rule, of);
    if (excess <= 0) {
        return nullptr;
    }
    return text_fmt(sheet->arena, sheet->lang,
                    of == LANG_ZH ? MSG_EDITOR_TOO_LONG : MSG_EDITOR_ENGLISH_TOO_LONG,
                    text_number(sheet->arena, excess),
                    text_number(sheet->arena, rule_most(rule, of)));
}

/* Returns whether this is an empty day field of a repeat rule. Each kind of repeat rule needs one
 * or two of these keys. */
static bool is_missing_day(const struct sheet *sheet, const struct shape *shape, const char *path,
                           const struct rule *rule)
{
    const char *name;
    json_t *value;
    bool is_missing = str_equal(shape->word, "repeat") &&
                      key_list_has("weekdays dates day nth weekday", rule->key);
    json_object_foreach(sheet->values, name, value)
    {
        is_missing =
            is_missing && (!values_is_within(name, path) || json_string_length(value) == 0);
    }
    return is_missing;
}

const char *sheet_say_plainly(const struct sheet *sheet, const char *path)
{
    const struct shape *shape = find_holder(sheet->shape, path, sheet->arena);
    const char *last = strrchr(path, '.');
    const char *key = last != nullptr ? last + 1 : path;
    const struct rule *rule = shape != nullptr ? rule_find(shape, key) : nullptr;
    if (rule == nullptr) {
        return nullptr;
    }
    enum control control = sheet_control(rule);
    const char *label = sheet_label(sheet, (struct level){.shape = shape}, rule);
    const char *typed = values_get(sheet->values, path);
    const char *english = values_get(sheet->values, values_path(sheet->arena, path, "en"));
    if (control == CONTROL_TEXT && typed[0] == '\0' && english[0] != '\0') {
        return text_fmt(sheet->arena, sheet->lang, MSG_EDITOR_NEEDS_CHINESE, label);
    }
    if (is_missing_day(sheet, shape, path, rule) ||
        (typed[0] == '\0' && rule->presence == REQUIRED &&
         (control == CONTROL_TEXT || control == CONTROL_TYPED || control == CONTROL_CHOICE))) {
        bool is_chosen = control == CONTROL_CHOICE || control == CONTROL_TICKS;
        return text_fmt(sheet->arena, sheet->lang,
                        is_chosen ? MSG_EDITOR_PLEASE_CHOOSE : MSG_EDITOR_PLEASE_FILL, label);
    }
    if (control != CONTROL_TEXT) {
        return nullptr;
    }
    /* If only ASCII was typed and there is no English, apply the length limit for English. */
    bool is_latin = english[0] == '\0' && utf8_count(typed) == strlen(typed);
    const char *excess = say_excess(sheet, rule, typed, is_latin ? LANG_EN : LANG_ZH);
    return excess != nullptr ? excess : say_excess(sheet, rule, english, LANG_EN);
}

const char *sheet_reword(const struct sheet *sheet, const char *path, const char *text)
{
    text = offer_overnight(sheet, path, text);
    for (size_t i = 0; i < sizeof quotes / sizeof quotes[0]; i++) {
        const char *done = "", *begin = nullptr, *end = nullptr;
        size_t mark = strlen(quotes[i][0]);
        while ((begin = strstr(text, quotes[i][0])) != nullptr &&
               (end = strstr(begin + mark, quotes[i][1])) != nullptr) {
            begin += mark;
            const char *quoted = arena_strndup(sheet->arena, begin, (size_t)(end - begin));
            done = arena_printf(sheet->arena, "%s%.*s%s%s", done, (int)(begin - text), text,
                                reword_quoted(sheet, path, quoted), quotes[i][1]);
            text = end + mark;
        }
        text = arena_printf(sheet->arena, "%s%s", done, text);
    }
    return text;
}
