/* Helpers for walking over the keys of an editor form (a sheet), such as whether a key has a field
 * and which control it uses. */
#include <string.h>

#include "base/str.h"
#include "core/content/diff/copy.h"
#include "core/content/diff/editable.h"
#include "core/content/diff/privacy.h"
#include "hub/web/editor/sheet.h"

constexpr int TICKS_MOST = 12;
constexpr int TENTHS = 10;

static enum control list_control(const struct rule *item)
{
    switch (item->type) {
    case VALUE_OBJECT:
        return CONTROL_ENTRIES;
    case VALUE_WORD:
        return CONTROL_TICKS;
    case VALUE_INT:
        return item->max - item->min < TICKS_MOST ? CONTROL_TICKS : CONTROL_TYPED;
    case VALUE_REF:
    case VALUE_ID:
    case VALUE_NAME:
        return CONTROL_CHOICES;
    case VALUE_TEXT:
        return CONTROL_TEXTS;
    case VALUE_DATE:
    case VALUE_CLOCK:
    case VALUE_TENTHS:
        return CONTROL_TYPED;
    default:
        return CONTROL_LINES;
    }
}

enum control sheet_control(const struct rule *rule)
{
    switch (rule->type) {
    case VALUE_TEXT:
    case VALUE_BODY:
        return CONTROL_TEXT;
    case VALUE_STRING:
        return str_equal(rule->key, "picture") ? CONTROL_PICTURE : CONTROL_STRING;
    case VALUE_FLAG:
        return CONTROL_FLAG;
    case VALUE_ID:
    case VALUE_NAME:
        return key_list_has("id things pinyin", rule->key) ? CONTROL_STRING : CONTROL_CHOICE;
    case VALUE_REF:
        return rule->refs == UINT64_C(1) << CONTENT_PHOTO ? CONTROL_PICTURE : CONTROL_CHOICE;
    case VALUE_WORD:
    case VALUE_ICON:
        return CONTROL_CHOICE;
    case VALUE_OBJECT:
        return CONTROL_OBJECT;
    case VALUE_LIST:
        return list_control(rule->item);
    default:
        return CONTROL_TYPED;
    }
}

const char *sheet_spell(const struct sheet *sheet, const struct rule *rule, const json_t *value)
{
    long long number = json_integer_value(value);
    if (json_is_integer(value)) {
        return rule->type == VALUE_TENTHS
                   ? arena_printf(sheet->arena, "%lld.%lld", number / TENTHS, number % TENTHS)
                   : arena_printf(sheet->arena, "%lld", number);
    }
    return json_is_true(value) ? "1" : json_text_only(value, LANG_ZH);
}

const char *sheet_path(const struct sheet *sheet, struct level level, const char *key)
{
    return values_path(sheet->arena, level.path, key);
}

const char *sheet_value(const struct sheet *sheet, struct level level, const char *key)
{
    return values_get(sheet->values, sheet_path(sheet, level, key));
}

struct level sheet_top(const struct sheet *sheet)
{
    return (struct level){.shape = sheet->shape, .path = "", .seen = sheet->seen};
}

struct level sheet_inner(const struct sheet *sheet, struct level level, const struct rule *rule)
{
    return (struct level){
        rule->shape, sheet_path(sheet, level, rule->key), json_object_get(level.seen, rule->key),
        rule->presence == OPTIONAL && key_condition_of(level.shape, rule->key) == nullptr};
}

struct level sheet_entry(const struct sheet *sheet, struct level level, const struct rule *rule,
                         size_t place)
{
    const char *path = values_entry(sheet->arena, sheet_path(sheet, level, rule->key), place);
    int64_t was = 0;
    bool is_old = str_to_int(values_get(sheet->values, path), 0, rule->max, &was);
    const json_t *list = json_object_get(level.seen, rule->key);
    const char *id = values_get(sheet->values, values_path(sheet->arena, path, "id"));
    struct level entry = {.shape = rule->item->shape, .path = path};
    /* Find the entry's original by its id if it has one, rather than by its index, because a
     * colleague may have reordered the list. */
    for (size_t i = 0; is_old && i < json_array_size(list); i++) {
        const json_t *old = json_array_get(list, i);
        if (id[0] != '\0' ? str_equal(json_word(old, "id"), id) : i == (size_t)was) {
            entry.seen = old;
        }
    }
    return entry;
}

size_t sheet_count(const struct sheet *sheet, struct level level, const struct rule *rule)
{
    return values_count(sheet->values, sheet_path(sheet, level, rule->key), (size_t)rule->max,
                        sheet->arena);
}

bool sheet_offers(const struct sheet *sheet, struct level level, const struct rule *rule)
{
    bool is_top = level.path[0] == '\0';
    if (str_equal(rule->key, "id")) {
        return is_top && sheet->is_new && editable_has_chosen_id(sheet->kind);
    }
    if (sheet->kind == CONTENT_STATION && key_list_has("week declines", rule->key)) {
        /* The station's weekly hours, and the shared request forms that it has declined, are edited
         * on their own pages. */
        return false;
    }
    if (sheet->kind == CONTENT_PAGE &&
        (key_list_has(SHEET_ERRAND_KEYS, rule->key) ||
         (str_equal(rule->key, "card") && sheet->shape->form == nullptr))) {
        /* These keys get no field, because the pages in hub/web/errands set them when staff confirm
         * or create an errand (a guide to an official procedure). */
        return false;
    }
    if (sheet->kind == CONTENT_NOTICE &&
        key_list_has(SHEET_OUTAGE " phone open position", rule->key)) {
        /* These keys get no field: outage.c and the pages of closures and posters set them. */
        return false;
    }
    /* A sound's file cannot be edited, and stays as it was loaded. */
    return is_top ? objects_may_edit_key(sheet->studio, sheet->kind, rule->key)
                  : !(sheet->kind == CONTENT_SOUNDS && str_equal(rule->key, "file"));
}

bool sheet_applies(const struct sheet *sheet, struct level level, const struct rule *rule)
{
    const struct key_condition *condition = key_condition_of(level.shape, rule->key);
    if (condition == nullptr) {
        return true;
    }
    const char *lock = sheet_find_lock(sheet, level, rule_find(level.shape, condition->on));
    return key_condition_holds(condition,
                               lock != nullptr ? lock : sheet_value(sheet, level, condition->on));
}

const char *sheet_find_lock(const struct sheet *sheet, struct level level, const struct rule *rule)
{
    const char *locked = key_form_of(level.shape).locked;
    if (locked[0] == '\0') {
        return nullptr;
    }
    /* Some kinds of question are personal even without a `class` key, so use the effective
     * class. */
    const char *value = str_equal(rule->key, "class")
                            ? privacy_class_of(level.seen)
                            : sheet_spell(sheet, rule, json_object_get(level.seen, rule->key));
    return key_list_has(locked, arena_printf(sheet->arena, "%s=%s", rule->key, value)) ? value
                                                                                       : nullptr;
}

struct picture_field sheet_picture_field(const struct sheet *sheet, struct level level,
                                         const struct rule *rule)
{
    struct content_key key = content_key_of(level.shape, rule->key);
    bool is_own = rule->type == VALUE_STRING;
    /* Give the picture a fixed name instead of asking for a description. A logo needs none, and a
     * poster or an event has its title. */
    struct text name = {nullptr, nullptr};
    if (sheet->kind == CONTENT_LOOK || sheet->kind == CONTENT_NOTICE ||
        sheet->kind == CONTENT_SERIES) {
        name = (struct text){content_key_label(&key, LANG_ZH), content_key_label(&key, LANG_EN)};
    }
    return (struct picture_field){.studio = sheet->studio,
                                  .name = name,
                                  .is_logo = sheet->kind == CONTENT_LOOK,
                                  .photo = is_own ? nullptr : json_word(level.seen, rule->key),
                                  .fields = sheet->sent,
                                  .holder = is_own ? level.seen : nullptr,
                                  .label = content_key_label(&key, sheet->lang),
                                  .hint = content_key_hint(&key, sheet->lang)};
}

void sheet_add_problem(struct sheet *sheet, const char *path, const char *text)
{
    for (size_t i = 0; i < sheet->problems_len; i++) {
        const struct sheet_problem *known = &sheet->problems[i];
        if (str_equal(known->path, path) && (path[0] != '\0' || str_equal(known->text, text))) {
            return;
        }
    }
    if (sheet->problems_len < SHEET_PROBLEMS_MAX) {
        sheet->problems[sheet->problems_len++] = (struct sheet_problem){path, text, false};
    }
}
