/* Fills the fields of an editor form (a sheet) from an object or with defaults, and rearranges its
 * lists. */
#include <stdlib.h>
#include <string.h>

#include "base/scope.h"
#include "base/str.h"
#include "core/content/diff/copy.h"
#include "features/posters/poster.h"
#include "features/studio/object_batch.h"
#include "hub/web/editor/sheet.h"
#include "service/public/switch.h"

constexpr int YEARS_AHEAD = 50;

static void fill_object(const struct sheet *sheet, json_t *values, const char *path,
                        const struct shape *shape, const json_t *object)
{
    for (size_t i = 0; i < shape->len; i++) {
        const struct rule *rule = &shape->rules[i];
        sheet_fill_key(sheet, values, values_path(sheet->arena, path, rule->key), rule,
                       json_object_get(object, rule->key));
    }
    sheet_fill_implied_flag(sheet, values, path, shape, object);
    sheet_fill_danger(sheet, values, path, shape, object);
}

static void fill_list(const struct sheet *sheet, json_t *values, const char *path,
                      const struct rule *rule, const json_t *list)
{
    enum control control = sheet_control(rule);
    const char *between = control == CONTROL_LINES ? "\n" : ", ";
    SCOPED_BUF joined = {};
    for (size_t i = 0; i < json_array_size(list); i++) {
        const json_t *item = json_array_get(list, i);
        const char *entry = values_entry(sheet->arena, path, i);
        const char *text = sheet_spell(sheet, rule->item, item);
        if (control == CONTROL_ENTRIES) {
            values_set(values, entry, text_number(sheet->arena, (int64_t)i));
            fill_object(sheet, values, entry, rule->item->shape, item);
        } else if (control == CONTROL_CHOICES) {
            values_set(values, entry, text);
        } else if (control == CONTROL_TICKS) {
            values_set(values, values_path(sheet->arena, path, text), "1");
        } else {
            buf_printf(&joined, "%s%s", i > 0 ? between : "", text);
        }
    }
    values_set(values, path, joined.len > 0 ? joined.data : "");
}

void sheet_fill_key(const struct sheet *sheet, json_t *values, const char *path,
                    const struct rule *rule, const json_t *value)
{
    if (rule->type == VALUE_OBJECT) {
        fill_object(sheet, values, path, rule->shape, value);
    } else if (sheet_control(rule) == CONTROL_TEXTS) {
        sheet_fill_texts(sheet, values, path, value);
    } else if (sheet_control(rule) == CONTROL_PICTURE) {
        return; /* A picture has its own form fields; see hub/web/pictures/field.h. */
    } else if (rule->type == VALUE_LIST) {
        fill_list(sheet, values, path, rule, value);
    } else {
        values_set(values, path, sheet_spell(sheet, rule, value));
        values_set(values, values_path(sheet->arena, path, "en"), json_word(value, "en"));
    }
}

/* ---- defaults ---- */

static void fill_defaults(struct sheet *sheet, struct level level);

static const char *add_entry(struct sheet *sheet, struct level level, const struct rule *rule)
{
    size_t n = sheet_count(sheet, level, rule);
    const char *list = sheet_path(sheet, level, rule->key);
    if (n >= (size_t)rule->max) {
        return list;
    }
    const char *path = values_entry(sheet->arena, list, n);
    values_set(sheet->values, path, VALUES_NEW);
    fill_defaults(sheet, (struct level){.shape = rule->item->shape, .path = path});
    return path;
}

static void fill_defaults(struct sheet *sheet, struct level level)
{
    const char *list = key_form_of(level.shape).defaults;
    for (const char *word; (word = key_list_next(&list, sheet->arena)) != nullptr;) {
        const char *key = arena_strndup(sheet->arena, word, strcspn(word, "="));
        const char *value = word + strlen(key) + 1;
        char today[DATE_TEXT_SIZE];
        date_write(sheet->today, today);
        for (; *value == '+'; value++) {
            (void)add_entry(sheet, level, rule_find(level.shape, key));
        }
        if (key_list_has("$first $only", value)) {
            struct choices choices = sheet_choices(sheet, level, rule_find(level.shape, key));
            bool is_clear = choices.n == 1 || (choices.n > 1 && str_equal(value, "$first"));
            value = is_clear ? choices.all[0].value : "";
        } else if (value[0] == '@') {
            value = text_word(LANG_ZH, "editor_default", value + 1);
        }
        values_set(sheet->values, sheet_path(sheet, level, key),
                   str_equal(value, "$today") ? today : value);
    }
}

static const char *find_free_year(const struct sheet *sheet)
{
    struct object_entry entry;
    int year = date_of_day(sheet->today).year, last = year + YEARS_AHEAD;
    while (year < last &&
           objects_find(sheet->studio, CONTENT_CALENDAR, arena_printf(sheet->arena, "%d", year),
                        sheet->lang, sheet->arena, &entry)) {
        year++;
    }
    return arena_printf(sheet->arena, "%d", year);
}

/* Ticks the main home screen in a new object's form, so that the object gets a tile there, if
 * visitors could not reach it otherwise. */
static void suggest_home(struct sheet *sheet)
{
    struct object_home home;
    if (!key_form_of(sheet->shape).has_tile || !objects_needs_tile(sheet->studio, sheet->kind)) {
        return;
    }
    bool has_residents =
        objects_find_home(sheet->studio, VISITOR_RESIDENT, sheet->lang, sheet->arena, &home);
    if ((has_residents ||
         objects_find_home(sheet->studio, VISITOR_RIDER, sheet->lang, sheet->arena, &home)) &&
        !home.is_full) {
        values_set(
            sheet->values,
            values_path(sheet->arena, OBJECT_PATH_HOMES, has_residents ? "resident" : "rider"),
            "1");
    }
}

static bool takes_forms_by_phone(const struct sheet *sheet)
{
    const struct catalogue *catalogue = store_catalogue(sheet->store);
    for (size_t i = 0; i < catalogue->requests_len; i++) {
        if (poster_offers(catalogue, &catalogue->requests[i], sheet->station)) {
            return public_switch_is_on(sheet->store);
        }
    }
    return false;
}

void sheet_note_seen(struct sheet *sheet)
{
    SCOPED_FREE char *seen = json_dumps(sheet->seen, JSON_COMPACT | JSON_ENSURE_ASCII);
    values_set(sheet->values, VALUES_SEEN, seen);
}

void sheet_fill(struct sheet *sheet)
{
    sheet_note_seen(sheet);
    if (json_object_size(sheet->seen) > 0) {
        json_auto_t *whole = sheet_add_implied(sheet, sheet->seen);
        fill_object(sheet, sheet->values, "", sheet->shape, whole);
        return;
    }
    fill_defaults(sheet, sheet_top(sheet));
    suggest_home(sheet);
    if (sheet->kind == CONTENT_REQUEST && takes_forms_by_phone(sheet)) {
        values_set(sheet->values, "by_phone", "1");
    }
    if (sheet->kind == CONTENT_CALENDAR) {
        values_set(sheet->values, "id", find_free_year(sheet));
    }
}

/* ---- lists ---- */

static const char *move_entry(struct sheet *sheet, const char *verb, const char *list, size_t place,
                              size_t n)
{
    if (str_equal(verb, "remove")) {
        values_remove(sheet->values, list, place, sheet->arena);
        if (place + 1 < n) {
            return values_entry(sheet->arena, list, place);
        }
        return place > 0 ? values_entry(sheet->arena, list, place - 1) : list;
    }
    if (str_equal(verb, "up") && place > 0) {
        values_swap(sheet->values, list, --place, sheet->arena);
    } else if (str_equal(verb, "down") && place + 1 < n) {
        values_swap(sheet->values, list, place++, sheet->arena);
    }
    return values_entry(sheet->arena, list, place);
}

static const char *rearrange(struct sheet *sheet, struct level level, const char *verb,
                             const char *target)
{
    for (size_t i = 0; i < level.shape->len; i++) {
        const struct rule *rule = &level.shape->rules[i];
        const char *path = sheet_path(sheet, level, rule->key);
        if (!values_is_within(target, path)) {
            continue;
        }
        if (sheet_control(rule) != CONTROL_ENTRIES) {
            return rule->type == VALUE_OBJECT
                       ? rearrange(sheet, sheet_inner(sheet, level, rule), verb, target)
                       : "";
        }
        for (size_t k = 0, n = sheet_count(sheet, level, rule); k < n; k++) {
            struct level entry = sheet_entry(sheet, level, rule, k);
            if (values_is_within(target, entry.path)) {
                return str_equal(target, entry.path) ? move_entry(sheet, verb, path, k, n)
                                                     : rearrange(sheet, entry, verb, target);
            }
        }
        return str_equal(target, path) && str_equal(verb, "add") ? add_entry(sheet, level, rule)
                                                                 : "";
    }
    return "";
}

const char *sheet_rearrange(struct sheet *sheet, const char *command)
{
    size_t len = strcspn(command, ":");
    if (str_starts(command, "show:")) {
        return arena_strndup(sheet->arena, command + len + 1,
                             strspn(command + len + 1, "abcdefghijklmnopqrstuvwxyz0123456789_."));
    }
    return rearrange(sheet, sheet_top(sheet), arena_strndup(sheet->arena, command, len),
                     command + len + (command[len] == ':'));
}

static bool needs_text(const struct shape *shape)
{
    for (size_t i = 0; i < shape->len; i++) {
        if (shape->rules[i].type == VALUE_TEXT && shape->rules[i].presence == REQUIRED) {
            return true;
        }
    }
    return false;
}

/* Removes the list entries that were added and left empty. Returns whether anything is typed at
 * this level or below it. */
static bool prune(struct sheet *sheet, struct level level)
{
    bool is_typed = false;
    /* In a new list entry that needs no typed text, such as a partner's route, a selected choice is
     * enough to keep the entry. */
    bool choices_count =
        !needs_text(level.shape) && str_equal(values_get(sheet->values, level.path), VALUES_NEW);
    for (size_t i = 0; i < level.shape->len; i++) {
        const struct rule *rule = &level.shape->rules[i];
        enum control control = sheet_control(rule);
        const char *path = sheet_path(sheet, level, rule->key);
        if (control == CONTROL_OBJECT) {
            is_typed = prune(sheet, sheet_inner(sheet, level, rule)) || is_typed;
        } else if (control == CONTROL_TEXT || control == CONTROL_TYPED ||
                   control == CONTROL_TEXTS ||
                   (control == CONTROL_STRING && !str_equal(rule->key, "id"))) {
            is_typed =
                is_typed || json_object_get(sheet->values, path) != nullptr ||
                json_object_get(sheet->values, values_path(sheet->arena, path, "en")) != nullptr;
        } else if (choices_count && control != CONTROL_ENTRIES && control != CONTROL_STRING) {
            is_typed = is_typed || values_has_any(sheet->values, path);
        }
        size_t n = control == CONTROL_ENTRIES ? sheet_count(sheet, level, rule) : 0;
        for (size_t k = n; k-- > 0;) {
            struct level entry = sheet_entry(sheet, level, rule, k);
            if (prune(sheet, entry) || entry.seen != nullptr) {
                is_typed = true;
            } else if (n > 1 || rule->presence == OPTIONAL) {
                values_remove(sheet->values, path, k, sheet->arena);
                n--;
            }
        }
    }
    return is_typed;
}

void sheet_prune(struct sheet *sheet)
{
    (void)prune(sheet, sheet_top(sheet));
}
