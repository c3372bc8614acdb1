#include "core/content/catalogue/field_range.h"

#include <string.h>

#include "base/utf8.h"
#include "core/domain/text_limits.h"

constexpr int TEXT_MAX_DEFAULT = 60;
constexpr int LETTERS_MAX = MESSAGE_CHARACTERS;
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

/* Returns the width of the next character, and advances `*text`. To keep widths whole numbers, a
 * letter counts as `most` and a wide character as the limit in letters. A text at the limit then
 * always measures the product of the two limits. */
static int32_t measure_next(const char **text, int32_t most)
{
    size_t bytes = 0;
    uint32_t point = utf8_next(*text, strnlen(*text, 4), &bytes);
    *text += bytes;
    return point >= ' ' && bytes <= 2 ? most : field_text_limit(most, LANG_EN);
}

size_t field_text_count_fitting(const char *text, int32_t most)
{
    int64_t left = (int64_t)most * field_text_limit(most, LANG_EN);
    size_t n = 0;
    for (; *text != '\0'; n++) {
        left -= measure_next(&text, most);
        if (left < 0) {
            break;
        }
    }
    return n;
}

int32_t field_text_length(const char *text, int32_t most, enum lang lang)
{
    int64_t letters = field_text_limit(most, LANG_EN), width = 0;
    while (*text != '\0') {
        width += measure_next(&text, most);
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
