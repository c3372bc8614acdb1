/* Converts the fields of an editor form (a sheet) into a content object. It starts from the object
 * that the form was opened with, so a key keeps its exact value unless its field was changed. */
#include <string.h>

#include "base/str.h"
#include "core/content/diff/copy.h"
#include "core/content/diff/privacy.h"
#include "core/content/load/typed_key.h"
#include "core/i18n/msg/privacy.h"
#include "hub/form/pasted.h"
#include "hub/web/editor/sheet.h"
#include "hub/web/pictures/field.h"

static const char *get_text(const struct sheet *sheet, const json_t *values, const char *path,
                            bool has_lines)
{
    const char *text = values_get(values, path);
    return pasted_tidy(text, strlen(text), has_lines, sheet->arena);
}

/* Returns the English of the key's default text if `chinese` is still that default, or else "". */
static const char *find_english(const struct sheet *sheet, struct level level, const char *key,
                                const char *chinese)
{
    const char *list = key_form_of(level.shape).defaults;
    const char *begin = arena_printf(sheet->arena, "%s=@", key);
    for (const char *word; (word = key_list_next(&list, sheet->arena)) != nullptr;) {
        if (str_starts(word, begin) &&
            str_equal(text_word(LANG_ZH, "editor_default", word + strlen(begin)), chinese)) {
            return text_word(LANG_EN, "editor_default", word + strlen(begin));
        }
    }
    return "";
}

static json_t *read_text(const struct sheet *sheet, const json_t *values, struct level level,
                         const struct rule *rule)
{
    const char *path = sheet_path(sheet, level, rule->key);
    bool has_lines = rule->type == VALUE_BODY;
    const char *zh = get_text(sheet, values, path, has_lines);
    const char *en = get_text(sheet, values, values_path(sheet->arena, path, "en"), has_lines);
    if (en[0] == '\0' && json_object_get(level.seen, rule->key) == nullptr) {
        en = find_english(sheet, level, rule->key, zh);
    }
    /* If the Chinese was cleared, drop the whole text, unless the English was changed too. */
    bool has_new_english =
        en[0] != '\0' && !str_equal(en, json_word(json_object_get(level.seen, rule->key), "en"));
    return zh[0] != '\0' || has_new_english ? json_make_text(zh, en) : nullptr;
}

/* Returns the earliest day that a date typed without a year can mean for this key. As in a content
 * file, `until` comes after `from`, and a holiday calendar's dates lie in its year. */
static day_number find_earliest(const struct sheet *sheet, struct level level, const char *key)
{
    day_number earliest = sheet->today - CONTENT_BEHIND_DAYS;
    const struct rule *from = str_equal(key, "until") ? rule_find(level.shape, "from") : nullptr;
    const char *id = sheet->is_new ? values_get(sheet->values, "id") : json_word(sheet->seen, "id");
    struct date first;
    if (sheet->kind == CONTENT_CALENDAR &&
        date_parse(arena_printf(sheet->arena, "%s-01-01", id), &first)) {
        earliest = day_of_date(first);
    }
    if (from != nullptr) {
        const char *problem = nullptr;
        json_auto_t *day = typed_key_read(from, sheet_value(sheet, level, "from"),
                                          (struct moment_window){sheet->today, earliest},
                                          sheet->lang, sheet->arena, &problem);
        earliest = day != nullptr ? json_day(day) : earliest;
    }
    return earliest;
}

static const char *get_text_or_fallback(struct sheet *sheet, const json_t *values,
                                        struct level level, const struct rule *rule)
{
    const char *text = get_text(sheet, values, sheet_path(sheet, level, rule->key), false);
    for (const struct key_condition *row = nullptr;
         text[0] == '\0' && (row = key_fallback_next(level.shape, rule->key, row)) != nullptr;) {
        text = key_condition_holds(row, sheet_value(sheet, level, row->on)) ? row->fallback : "";
    }
    return text;
}

static json_t *read_typed(struct sheet *sheet, const json_t *values, struct level level,
                          const struct rule *rule)
{
    const char *path = sheet_path(sheet, level, rule->key), *problem = nullptr;
    const char *text = get_text_or_fallback(sheet, values, level, rule);
    if (text[0] == '\0') {
        return nullptr;
    }
    json_t *value = typed_key_read(
        rule, text, (struct moment_window){sheet->today, find_earliest(sheet, level, rule->key)},
        sheet->lang, sheet->arena, &problem);
    if (problem != nullptr && values == sheet->values) {
        sheet_add_problem(sheet, path, problem);
    }
    return value;
}

static void add_word(json_t *list, const struct rule *item, const char *word)
{
    int64_t number = 0;
    if (item->type == VALUE_INT && str_to_int(word, item->min, item->max, &number)) {
        json_array_append_new(list, json_integer(number));
    } else if (word[0] != '\0' && json_place(list, word) < 0) {
        json_array_append_new(list, json_string(word));
    }
}

static json_t *read_words(const struct sheet *sheet, const json_t *values, struct level level,
                          const struct rule *rule)
{
    const char *path = sheet_path(sheet, level, rule->key);
    json_t *list = json_array();
    if (sheet_control(rule) == CONTROL_TICKS) {
        struct choices choices = sheet_choices(sheet, level, rule);
        for (size_t i = 0; i < choices.n; i++) {
            const char *word = choices.all[i].value;
            if (json_object_get(values, values_path(sheet->arena, path, word)) != nullptr) {
                add_word(list, rule->item, word);
            }
        }
    }
    for (size_t i = 0; sheet_control(rule) == CONTROL_CHOICES && i < (size_t)rule->max; i++) {
        add_word(list, rule->item, values_get(values, values_entry(sheet->arena, path, i)));
    }
    const char *at = get_text(sheet, values, path, true);
    for (int n = 0; *at != '\0' && n <= rule->max; n++, at += strspn(at, "\n")) {
        add_word(list, rule->item, arena_strndup(sheet->arena, at, strcspn(at, "\n")));
        at += strcspn(at, "\n");
    }
    if (json_array_size(list) == 0) {
        json_decref(list);
        return nullptr;
    }
    return list;
}

/* Parses one key's field. Returns NULL if it is empty. */
static json_t *read_field(struct sheet *sheet, const json_t *values, struct level level,
                          const struct rule *rule)
{
    const char *text = get_text_or_fallback(sheet, values, level, rule);
    switch (sheet_control(rule)) {
    case CONTROL_TEXT:
        return read_text(sheet, values, level, rule);
    case CONTROL_TEXTS:
        return sheet_read_texts(sheet, values, level, rule);
    case CONTROL_TYPED:
        return read_typed(sheet, values, level, rule);
    case CONTROL_FLAG:
        return text[0] != '\0' || rule->presence == REQUIRED ? json_boolean(text[0] != '\0')
                                                             : nullptr;
    case CONTROL_STRING:
    case CONTROL_CHOICE:
        return text[0] != '\0' ? json_string(text) : nullptr;
    default:
        return read_words(sheet, values, level, rule);
    }
}

static json_t *read_changed(struct sheet *sheet, struct level level, const struct rule *rule)
{
    const json_t *seen = json_object_get(level.seen, rule->key);
    json_auto_t *untouched = json_object();
    sheet_fill_key(sheet, untouched, sheet_path(sheet, level, rule->key), rule, seen);
    json_auto_t *was = read_field(sheet, untouched, level, rule);
    json_t *now = read_field(sheet, sheet->values, level, rule);
    if (seen != nullptr && (was == now || json_equal(was, now))) {
        json_decref(now);
        now = json_deep_copy(seen);
    }
    return now;
}

static json_t *read_level(struct sheet *sheet, struct level level);

static json_t *read_entries(struct sheet *sheet, struct level level, const struct rule *rule)
{
    json_t *list = json_array();
    for (size_t i = 0, n = sheet_count(sheet, level, rule); i < n; i++) {
        struct level entry = sheet_entry(sheet, level, rule, i);
        json_t *object = read_level(sheet, entry);
        const char *id = sheet_value(sheet, entry, "id");
        if (entry.seen == nullptr && id[0] != '\0') {
            json_object_set_new(object, "id", json_string(id));
        }
        sheet_read_danger(sheet, entry, object);
        json_array_append_new(list, object);
    }
    return list;
}

static json_t *read_picture(struct sheet *sheet, struct level level, const struct rule *rule)
{
    struct picture_field field = sheet_picture_field(sheet, level, rule);
    const char *problem = nullptr;
    json_t *value = picture_field_take(sheet->turn, &field, &problem);
    if (problem != nullptr) {
        sheet_add_problem(sheet, sheet_path(sheet, level, rule->key), problem);
    }
    return value;
}

static json_t *read_key(struct sheet *sheet, struct level level, const struct rule *rule)
{
    enum control control = sheet_control(rule);
    if (control == CONTROL_PICTURE) {
        return read_picture(sheet, level, rule);
    }
    if (control != CONTROL_OBJECT && control != CONTROL_ENTRIES) {
        return read_changed(sheet, level, rule);
    }
    json_t *value = control == CONTROL_OBJECT ? read_level(sheet, sheet_inner(sheet, level, rule))
                                              : read_entries(sheet, level, rule);
    if ((rule->presence == OPTIONAL || level.may_be_missing) &&
        json_object_size(value) + json_array_size(value) == 0 &&
        !json_equal(value, json_object_get(level.seen, rule->key))) {
        json_decref(value);
        return nullptr;
    }
    return value;
}

/* Returns whether the key was already hidden when the form opened. A content file may set a key
 * that the form hides, and the key is kept until its condition changes. */
static bool was_hidden(const struct sheet *sheet, struct level level, const struct rule *rule)
{
    const char *on = key_condition_of(level.shape, rule->key)->on;
    return str_equal(sheet_value(sheet, level, on), sheet_spell(sheet, rule_find(level.shape, on),
                                                                json_object_get(level.seen, on)));
}

/* Adds a problem if a new question has no privacy class. Otherwise its answers could be stored
 * unencrypted permanently, only because the editor overlooked the setting. */
static void demand_class(struct sheet *sheet, struct level level, const json_t *object)
{
    const struct rule *rule = rule_find(level.shape, "class");
    if (rule != nullptr && level.seen == nullptr && sheet_applies(sheet, level, rule) &&
        json_object_get(object, rule->key) == nullptr) {
        sheet_add_problem(sheet, sheet_path(sheet, level, rule->key),
                          text_get(sheet->lang, MSG_ANSWER_CLASS_CHOOSE));
    }
}

/* Keeps a question's privacy class "personal" when the question's type is changed, if the old type
 * made it personal implicitly. */
static void keep_class(const struct sheet *sheet, struct level level, json_t *object)
{
    const struct rule *rule = rule_find(level.shape, "class");
    const char *lock = rule != nullptr ? sheet_find_lock(sheet, level, rule) : nullptr;
    if (lock != nullptr && !str_equal(privacy_class_of(object), lock)) {
        json_object_set_new(object, rule->key, json_string(lock));
    }
}

static json_t *read_level(struct sheet *sheet, struct level level)
{
    json_t *object = json_is_object(level.seen) ? json_deep_copy(level.seen) : json_object();
    for (size_t i = 0; i < level.shape->len; i++) {
        const struct rule *rule = &level.shape->rules[i];
        bool applies = sheet_applies(sheet, level, rule);
        if (!sheet_offers(sheet, level, rule) || sheet_find_lock(sheet, level, rule) != nullptr ||
            (!applies && was_hidden(sheet, level, rule))) {
            continue;
        }
        json_t *value = applies ? read_key(sheet, level, rule) : nullptr;
        /* A picture's field yields several keys, the picture and its size, which are merged into
         * the object. */
        if (rule->type == VALUE_STRING && json_is_object(value)) {
            json_object_update_new(object, value);
        } else if (value != nullptr) {
            json_object_set_new(object, rule->key, value);
        } else {
            json_object_del(object, rule->key);
        }
    }
    keep_class(sheet, level, object);
    demand_class(sheet, level, object);
    sheet_read_implied_flag(level, object);
    return object;
}

json_t *sheet_read(struct sheet *sheet)
{
    json_t *object = read_level(sheet, sheet_top(sheet));
    sheet_read_implied(sheet, object);
    if (sheet->kind == CONTENT_SERIES) {
        sheet_read_event(sheet, object);
    }
    /* A new form may begin with this tick, which a confidential one must not keep. */
    if (sheet->kind == CONTENT_REQUEST && sheet->is_new &&
        json_is_true(json_object_get(object, "confidential"))) {
        json_object_del(object, "by_phone");
    }
    return object;
}

static void take_ids(struct sheet *sheet, const char *path, json_t *value)
{
    const char *key = nullptr;
    json_t *inner = nullptr;
    json_object_foreach(value, key, inner)
    {
        take_ids(sheet, values_path(sheet->arena, path, key), inner);
    }
    for (size_t i = 0; json_is_object(inner = json_array_get(value, i)); i++) {
        const char *entry = values_entry(sheet->arena, path, i);
        values_set(sheet->values, values_path(sheet->arena, entry, "id"), json_word(inner, "id"));
        take_ids(sheet, entry, inner);
    }
}

void sheet_name_entries(struct sheet *sheet)
{
    size_t problems_len = sheet->problems_len;
    json_auto_t *object = sheet_read(sheet);
    objects_name_entries(sheet->studio, sheet->kind, object);
    take_ids(sheet, "", object);
    sheet->problems_len = problems_len;
}
