#include "hub/web/editor/ready_made.h"

#include <string.h>

#include "base/str.h"
#include "core/i18n/msg/tables.h"

/* Returns the path of the form field for a key that the station must fill in. Returns NULL if the
 * ready-made example's value may stay, if the event form already requires a value, or if the key no
 * longer applies. */
static const char *find_field(const struct sheet *sheet, const char *key)
{
    if (key_list_has("where repeat repeat.dates starts", key)) {
        return sheet->kind == CONTENT_SERVICE && str_equal(key, "starts") ? "when" : nullptr;
    }
    if (!str_starts(key, "fields.")) {
        bool is_dated = str_equal(values_get(sheet->values, "repeat.every"), "date");
        return is_dated && str_starts(key, "repeat.") ? nullptr : key;
    }
    const struct rule *fields = rule_find(sheet->shape, "fields");
    const char *last = strrchr(key, '.') + 1;
    for (size_t i = 0; i < sheet_count(sheet, sheet_top(sheet), fields); i++) {
        struct level entry = sheet_entry(sheet, sheet_top(sheet), fields, i);
        const char *id = sheet_value(sheet, entry, "id");
        if (str_equal(key, arena_printf(sheet->arena, "fields.%s.%s", id, last)) &&
            sheet_applies(sheet, entry, rule_find(entry.shape, last))) {
            return sheet_path(sheet, entry, last);
        }
    }
    return nullptr;
}

/* Clears the ready-made example's days and hours from the form, and the booking rules that depend
 * on them, which are then derived as for a new event. */
static void clear_times(struct sheet *sheet)
{
    char today[DATE_TEXT_SIZE];
    bool is_dated = str_equal(values_get(sheet->values, "repeat.every"), "date");
    sheet_spell_eve(sheet);
    for (const char *keys = "repeat starts ends kiosk_places opens_days", *key;
         (key = key_list_next(&keys, sheet->arena)) != nullptr;) {
        values_clear(sheet->values, key);
    }
    date_write(sheet->today, today);
    values_set(sheet->values, "repeat.every", is_dated ? "date" : "week");
    values_set(sheet->values, "repeat.from", today);
    values_set(sheet->values, "repeat.skip_holidays", "1");
}

void ready_made_clear(const struct editor_place *place, struct sheet *sheet)
{
    if (place->ready_made == nullptr) {
        return;
    }
    if (sheet->kind == CONTENT_SERIES) {
        clear_times(sheet);
    }
    for (const char *keys = place->ready_made->asked, *key;
         (key = key_list_next(&keys, sheet->arena)) != nullptr;) {
        const char *path = find_field(sheet, key);
        if (path != nullptr) {
            values_clear(sheet->values, path);
        }
    }
}

/* Returns the keys that this form requires. A new amenity requires `line`, because a visitor cannot
 * use a facility without knowing where it is. */
static const char *list_asked(const struct editor_place *place, const struct sheet *sheet)
{
    if (sheet->is_new && sheet->kind == CONTENT_AMENITY) {
        return "line";
    }
    return place->ready_made != nullptr ? place->ready_made->asked : "";
}

void ready_made_check(const struct editor_place *place, struct sheet *sheet, bool are_problems)
{
    const char *missing = text_get(sheet->lang, MSG_LEDGER_MISSING);
    sheet->asked = "";
    for (const char *keys = list_asked(place, sheet), *key;
         (key = key_list_next(&keys, sheet->arena)) != nullptr;) {
        const char *path = find_field(sheet, key);
        if (path == nullptr) {
            continue;
        }
        sheet->asked = arena_printf(sheet->arena, "%s%s ", sheet->asked, path);
        if (values_has_any(sheet->values, path)) {
            continue;
        }
        if (are_problems) {
            sheet_add_problem(sheet, path, missing);
        } else if (place->ready_made != nullptr && sheet->warnings_len < SHEET_WARNINGS_MAX) {
            sheet->warnings[sheet->warnings_len++] = (struct sheet_problem){path, missing, false};
        }
    }
}
