#include "hub/web/editor/front.h"

#include "base/str.h"
#include "core/content/diff/copy.h"

bool sheet_is_foldable(const struct sheet *sheet, struct level level, const struct rule *rule)
{
    return key_list_has(key_form_of(level.shape).front,
                        arena_printf(sheet->arena, "%s?", rule->key));
}

/* Returns whether staff may choose the area (grid) that gets a request form's requests. A form that
 * asks for a location uses that location's area, and a form shared by all stations cannot name one
 * station's area. */
static bool may_choose_grid(const struct sheet *sheet)
{
    if (!sheet->is_new && json_word(sheet->seen, "station")[0] == '\0') {
        return false;
    }
    const json_t *fields = json_object_get(sheet->seen, "fields");
    for (size_t i = 0; i < json_array_size(fields); i++) {
        if (str_equal(json_word(json_array_get(fields, i), "kind"), "place")) {
            return false;
        }
    }
    return objects_count(sheet->studio, CONTENT_GRID) > 0;
}

bool sheet_is_listed(const struct sheet *sheet, struct level level, const struct rule *rule)
{
    return key_list_has(key_form_of(level.shape).front, rule->key) ||
           (sheet_is_foldable(sheet, level, rule) &&
            (json_object_get(level.seen, rule->key) != nullptr ||
             (str_equal(rule->key, "grid") && may_choose_grid(sheet))));
}

bool sheet_is_front(const struct sheet *sheet, struct level level, const struct rule *rule)
{
    return sheet_is_listed(sheet, level, rule) ||
           (rule->presence == REQUIRED && !sheet_is_foldable(sheet, level, rule) &&
            !key_list_has(key_form_of(level.shape).rest, rule->key) &&
            !key_list_has(key_form_of(level.shape).automatic, rule->key));
}

bool sheet_has_english_beside(const struct sheet *sheet, struct level level,
                              const struct rule *rule)
{
    enum control control = sheet_control(rule);
    return key_form_of(sheet->shape).english[0] != '\0' &&
           (control == CONTROL_TEXT || control == CONTROL_TEXTS) &&
           (sheet_is_front(sheet, level, rule) || key_form_of(level.shape).rest[0] != '\0') &&
           !sheet_is_event_place(sheet, level, rule);
}
