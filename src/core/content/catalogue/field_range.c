#include "core/content/catalogue/field_range.h"

#include <string.h>

#include "base/utf8.h"

constexpr int TEXT_MAX_DEFAULT = 60;
constexpr int LETTERS_MAX = 200;
constexpr int NUMBER_MAX_DEFAULT = 99;

int32_t field_text_most(const struct field *field)
{
    return field->max > 0 ? field->max : TEXT_MAX_DEFAULT;
}

int32_t field_text_limit(int32_t most, enum lang lang)
{
    if (lang == LANG_ZH || most >= LETTERS_MAX) {
        return most;
    }
    return 2 * most < LETTERS_MAX ? 2 * most : LETTERS_MAX;
}

int32_t field_text_length(const char *text, int32_t most, enum lang lang)
{
    /* A full text is most * letters wide, whichever characters it has. */
    int64_t letters = field_text_limit(most, LANG_EN), width = 0;
    for (size_t left = strlen(text), bytes = 0; left > 0; text += bytes, left -= bytes) {
        uint32_t point = utf8_next(text, left, &bytes);
        width += point >= ' ' && bytes <= 2 ? most : letters;
    }
    int64_t unit = lang == LANG_ZH ? letters : most;
    return (int32_t)((width + unit - 1) / unit);
}

bool field_text_fits(const char *text, int32_t most)
{
    return field_text_length(text, most, LANG_ZH) <= most;
}

int32_t field_choices_least(const struct field *field)
{
    int32_t least = field->min > 0 ? field->min : 1, most = field_choices_most(field);
    return least < most ? least : most;
}

int32_t field_choices_most(const struct field *field)
{
    return field->max > 0 ? field->max : (int32_t)field->options_len;
}

int32_t field_number_most(const struct field *field)
{
    return field->max > field->min ? field->max : NUMBER_MAX_DEFAULT;
}

bool field_is_only_urgency(const struct request_kind *form, const struct field *field)
{
    for (size_t i = 0; form->visitors == 0 && i < field->options_len; i++) {
        if (field->kind == FIELD_CHOICE && field->options[i].urgency >= 0) {
            return true;
        }
    }
    return false;
}
