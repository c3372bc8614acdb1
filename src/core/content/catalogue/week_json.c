#include "core/content/catalogue/week_json.h"

#include "base/scope.h"
#include "base/str.h"
#include "core/i18n/opening_words.h"
#include "core/parse/spans.h"

bool week_read_json(const json_t *json, struct opening_week *out)
{
    bool is_read = json_is_object(json);
    out->has_shifted_as_monday = json_is_true(json_object_get(json, "shifted_as_monday"));
    for (int row = 0; row < OPENING_ROWS; row++) {
        const json_t *day = json_object_get(json, opening_row_word(row));
        for (enum opening_kind kind = 0; kind < OPENING_KINDS; kind++) {
            const char *text = json_string_value(json_object_get(day, opening_kind_word(kind)));
            is_read = spans_read(text != nullptr ? text : "", LANG_EN, &out->days[row][kind]) ==
                          nullptr &&
                      is_read;
        }
    }
    return is_read;
}

json_t *week_make_json(const struct opening_week *week)
{
    SCOPED_ARENA arena = {};
    json_t *json = json_object();
    for (int row = 0; row < OPENING_ROWS; row++) {
        json_auto_t *day = json_object();
        for (enum opening_kind kind = 0; kind < OPENING_KINDS; kind++) {
            if (week->days[row][kind].n > 0) {
                json_object_set_new(day, opening_kind_word(kind),
                                    json_string(spans_write(&arena, &week->days[row][kind], "-")));
            }
        }
        if (json_object_size(day) > 0) {
            json_object_set(json, opening_row_word(row), day);
        }
    }
    if (week->has_shifted_as_monday) {
        json_object_set_new(json, "shifted_as_monday", json_true());
    }
    return json;
}

bool week_replaces_key(const char *shape, const char *key)
{
    return str_equal(shape, "station")
               ? str_equal(key, "hours") || str_equal(key, "desk") || str_starts(key, "desk.")
               : str_equal(shape, "escalation") && str_equal(key, "open");
}
