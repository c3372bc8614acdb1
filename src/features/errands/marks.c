#include "features/errands/marks.h"

#include <string.h>

#include "base/str.h"
#include "core/i18n/msg/errand_import.h"
#include "core/i18n/word_list.h"
#include "features/errands/cells.h"

struct errand_mark *errand_mark_add(struct errand_mark *marks, const char *sign, const char *text,
                                    struct arena *arena)
{
    struct errand_mark *mark = arena_alloc(arena, sizeof *mark);
    *mark = (struct errand_mark){sign, text, marks};
    return mark;
}

const char *errand_mark_take(const char **text, bool is_name, struct arena *arena)
{
    const char *whole = *text;
    size_t len = strlen(whole), last = word_list_measure_end(MSG_ERRAND_SIGNS_MARKS, whole);
    /* Only a name can begin with a footnote mark. In other cells, such a sign may number the first
     * item. */
    size_t first = is_name ? word_list_measure_start(MSG_ERRAND_SIGNS_MARKS, whole) : 0;
    if (last > 0 && last < len) {
        *text = errand_cell_tidy(arena_strndup(arena, whole, len - last), true, arena);
        return errand_cell_fold(whole + len - last, arena);
    }
    if (first > 0 && first < len) {
        *text = errand_cell_tidy(whole + first, true, arena);
        return errand_cell_fold(arena_strndup(arena, whole, first), arena);
    }
    return nullptr;
}

static bool is_used(const struct errand_header *header, size_t own_row, const char *sign,
                    struct arena *arena)
{
    for (size_t at = 0; at < header->sheet->columns; at++) {
        int field = errand_role_find_field(header->columns[at].role);
        for (size_t row = header->first_row; row < header->sheet->rows; row++) {
            struct cell cell = sheet_cell(header->sheet, row, at);
            const char *mark = errand_mark_take(&cell.text, field == ERRAND_NAME, arena);
            if (row != own_row && !cell.is_merged && mark != nullptr && str_equal(mark, sign)) {
                return true;
            }
        }
    }
    return false;
}

const char *errand_mark_take_explained(const struct errand_header *header, size_t row,
                                       const char **sentence, struct arena *arena)
{
    const char *at = *sentence + word_list_measure_start(MSG_ERRAND_SIGNS_BEFORE_MARKS, *sentence);
    size_t len = word_list_measure_start(MSG_ERRAND_SIGNS_MARKS, at);
    const char *sign = errand_cell_fold(arena_strndup(arena, at, len), arena);
    if (len == 0 || !is_used(header, row, sign, arena)) {
        return nullptr;
    }
    at += len + word_list_measure_start(MSG_ERRAND_SIGNS_AFTER_MARKS, at + len);
    *sentence = at + strspn(at, " ");
    return sign;
}

void errand_mark_explain(const struct errand_list *list, struct errand_row *row,
                         const struct errand_mark *footnotes)
{
    const char **note = &row->listed[ERRAND_NOTE];
    for (const struct errand_mark *mark = row->marks; mark != nullptr; mark = mark->next) {
        const char *told = nullptr;
        for (const struct errand_mark *one = footnotes; one != nullptr; one = one->next) {
            if (str_equal(one->sign, mark->sign)) {
                told = errand_cell_append(one->text, told != nullptr ? told : "", list->arena);
            }
        }
        if (told == nullptr && row->doubts[ERRAND_FIELDS] == nullptr) {
            row->doubts[ERRAND_FIELDS] = say(list, MSG_ERRAND_DOUBT_MARK, mark->text, mark->sign);
        } else if (told != nullptr && told[0] != '\0') {
            *note = errand_cell_append(*note, told, list->arena);
        }
    }
}
