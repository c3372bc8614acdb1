#include "features/errands/header.h"

#include <string.h>

#include "base/scope.h"
#include "base/str.h"
#include "base/utf8.h"
#include "core/i18n/msg/errand_import.h"
#include "core/i18n/msg/errands.h"
#include "core/i18n/word_list.h"
#include "features/errands/cells.h"
#include "features/errands/shape.h"

constexpr int HEADER_ROWS_MAX = 30;

size_t errand_header_find_column(const struct errand_header *header, int role)
{
    size_t at = 0;
    while (at < header->sheet->columns && header->columns[at].role != role) {
        at++;
    }
    return at;
}

const char *errand_header_say_place(const struct errand_list *list,
                                    const struct errand_header *header, const char *words)
{
    return header->sheet->name[0] != '\0'
               ? say(list, MSG_ERRAND_LIST_IN_SHEET, header->sheet->name, words)
               : words;
}

const char *errand_header_say_cell(const struct errand_list *list,
                                   const struct errand_header *header, enum msg msg, size_t row,
                                   size_t at)
{
    return errand_header_say_place(
        list, header,
        say(list, msg, sheet_cell_name(row, at, list->arena),
            errand_cell_quote(sheet_cell(header->sheet, row, at).text, list->arena)));
}

/* ---- rows ---- */

size_t errand_header_count_texts(const struct sheet *sheet, size_t row, size_t *first,
                                 struct arena *arena)
{
    size_t n = 0;
    *first = 0;
    for (size_t at = sheet->columns; at-- > 0;) {
        struct cell cell = sheet_cell(sheet, row, at);
        if (!cell.is_merged && !errand_cell_is_unstated(cell.text, arena)) {
            *first = at;
            n++;
        }
    }
    return n;
}

static int read_role(const struct sheet *sheet, size_t row, size_t at, struct arena *arena)
{
    return errand_role_read(sheet_cell(sheet, row, at).text, arena);
}

struct row_survey {
    int texts, headings, roles;
    bool has_name;
};

static struct row_survey survey_row(const struct sheet *sheet, size_t row)
{
    SCOPED_ARENA arena = {};
    bool is_seen[COLUMN_UNKNOWN + 1] = {[COLUMN_UNKNOWN] = true};
    struct row_survey found = {};
    for (size_t at = 0; at < sheet->columns; at++) {
        struct cell cell = sheet_cell(sheet, row, at);
        if (cell.text[0] != '\0' && !cell.is_merged) {
            int role = errand_role_read(cell.text, &arena);
            found.texts++;
            found.headings += role != COLUMN_UNKNOWN;
            found.roles += !is_seen[role];
            is_seen[role] = true;
        }
    }
    found.has_name = is_seen[ERRAND_NAME];
    return found;
}

static bool is_mostly_headings(struct row_survey found)
{
    return found.roles >= 2 && 2 * found.headings > found.texts;
}

static bool is_header(const struct sheet *sheet, size_t row)
{
    struct row_survey found = survey_row(sheet, row);
    return is_mostly_headings(found) || (found.roles >= 2 && found.has_name);
}

bool errand_header_is_repeated(const struct errand_header *header, size_t row, struct arena *arena)
{
    const struct sheet *sheet = header->sheet;
    for (size_t own = header->row; own < header->first_row; own++) {
        size_t same = 0, at = 0;
        for (; at < sheet->columns; at++) {
            const char *text = sheet_cell(sheet, row, at).text;
            if (text[0] != '\0' &&
                !str_equal(errand_cell_fold(text, arena),
                           errand_cell_fold(sheet_cell(sheet, own, at).text, arena))) {
                break;
            }
            same += text[0] != '\0';
        }
        if (at == sheet->columns && same > 0) {
            return true;
        }
    }
    return false;
}

/* ---- reading a header ---- */

/* Whether the heading in this cell is above several columns. A CSV file has it only in the first.
 */
static bool spans(const struct sheet *sheet, size_t row, size_t at)
{
    struct cell next = sheet_cell(sheet, row, at + 1);
    return sheet_cell(sheet, row, at).text[0] != '\0' && at + 1 < sheet->columns &&
           (next.is_merged || next.text[0] == '\0');
}

/* Returns whether `row` is the lower half of a header that begins in the row `first`. A name, a
 * serial number or a value shows that the row holds an entry instead. */
static bool is_second_row(const struct sheet *sheet, size_t first, size_t row, struct arena *arena)
{
    bool has_own = false;
    for (size_t at = 0; at < sheet->columns; at++) {
        struct cell cell = sheet_cell(sheet, row, at);
        if (cell.text[0] == '\0' || cell.is_merged) {
            continue;
        }
        int above = read_role(sheet, first, at, arena);
        bool is_heading = errand_role_read(cell.text, arena) != COLUMN_UNKNOWN;
        if (!is_heading && (above == ERRAND_NAME || above == COLUMN_SERIAL ||
                            errand_shape_is_value(cell.text, arena))) {
            return false;
        }
        /* A data row would have a text of its own in the first column, so a merged or empty cell
         * there suggests a header row. */
        struct cell leftmost = sheet_cell(sheet, row, 0);
        has_own = has_own || is_heading || above == COLUMN_LEVEL ||
                  (spans(sheet, first, at) && (leftmost.is_merged || leftmost.text[0] == '\0'));
    }
    return has_own;
}

/* Reads the unit in a heading's brackets. Other words there qualify the column's texts. */
static void read_brackets(struct errand_column *column, struct arena *arena)
{
    const char *open = strchr(errand_cell_fold(column->heading, arena), '(');
    const char *words =
        open != nullptr ? arena_strndup(arena, open + 1, strcspn(open + 1, ")")) : "";
    bool is_unit = word_list_has(MSG_ERRAND_WORDS_UNITS, words);
    column->unit = is_unit ? errand_columns_word_unit(words, arena) : "";
    column->is_labelled = words[0] != '\0' && !is_unit;
}

/* Reads a column from its cells in the upper and lower header rows. A vague heading such as 名称 or
 * 电话 is read together with the one above it, unless that is a note such as "Updated: 20 May". */
static struct errand_column read_column(const char *upper, const char *lower, bool has_name,
                                        struct arena *arena)
{
    const char *heading = errand_cell_join(lower[0] != '\0' ? lower : upper, arena);
    const char *group = errand_cell_join(upper, arena);
    int role = errand_role_read(heading, arena), above = errand_role_read(group, arena);
    bool is_divided = !str_equal(heading, group) && group[0] != '\0' &&
                      strchr(errand_cell_fold(group, arena), ':') == nullptr;
    const char *both = is_divided ? arena_printf(arena, "%s %s", group, heading) : heading;
    int field = errand_role_find_field(role);
    if (above == COLUMN_LEVEL) {
        role = is_divided ? COLUMN_LEVEL : COLUMN_OFFICE;
    } else if (role == ERRAND_NAME && has_name) {
        bool is_of_other = is_divided && errand_role_find_field(above) != ERRAND_NAME;
        role = is_of_other ? above : COLUMN_SUBNAME;
        heading = is_of_other ? group : heading;
    } else if (field != ERRAND_NAME && word_list_find(MSG_ERRAND_SIGNS_COMPLAINTS, both)) {
        role = word_list_find(MSG_ERRAND_SIGNS_ENQUIRIES, both) ? COLUMN_UNKNOWN : COLUMN_UNUSED;
        heading = both;
    } else if (above == COLUMN_UNKNOWN || role == COLUMN_UNKNOWN) {
        heading = both;
    }
    struct errand_column column = {.role = role, .heading = heading};
    read_brackets(&column, arena);
    return column;
}

void errand_header_read(struct errand_header *header, size_t row, struct arena *arena)
{
    const struct sheet *sheet = header->sheet;
    size_t next = row + 1 + (errand_header_count_texts(sheet, row + 1, &(size_t){}, arena) == 0);
    bool has_two = is_second_row(sheet, row, next, arena), has_name = false;
    const char *upper = "";
    header->row = row;
    header->first_row = next + has_two;
    for (size_t at = 0; at < sheet->columns; at++) {
        struct cell top = sheet_cell(sheet, row, at);
        const char *lower = has_two ? sheet_cell(sheet, next, at).text : "";
        upper = top.text[0] != '\0' || lower[0] == '\0' ? top.text : upper;
        header->columns[at] = read_column(upper, lower, has_name, arena);
        has_name = has_name || header->columns[at].role == ERRAND_NAME;
    }
    header->end = header->first_row;
    while (header->end < sheet->rows && !(is_header(sheet, header->end) &&
                                          !errand_header_is_repeated(header, header->end, arena))) {
        header->end++;
    }
}

/* ---- finding the first header ---- */

/* Detects a sheet with a card or a column for each errand, whose headings are one below the other.
 * Returns the row of the second heading in this column, or 0 if it has fewer than three. */
static size_t find_label(const struct sheet *sheet, size_t at, struct arena *arena)
{
    constexpr int LABELS_LEAST = 3;
    bool is_seen[ERRAND_FIELDS + 1] = {[ERRAND_FIELDS] = true};
    size_t second = 0;
    for (size_t row = 0, n = 0; row < sheet->rows && row < HEADER_ROWS_MAX; row++) {
        int field = errand_role_find_field(read_role(sheet, row, at, arena));
        if (!is_seen[field] && !is_mostly_headings(survey_row(sheet, row))) {
            is_seen[field] = true;
            second = ++n == 2 ? row : second;
            if (n == LABELS_LEAST) {
                return second;
            }
        }
    }
    return 0;
}

/* Returns whether the row has at least three texts, all of them short and none a value such as a
 * number, fee or phone number. */
static bool may_be_header(const struct sheet *sheet, size_t row, struct arena *arena)
{
    constexpr int TEXTS_LEAST = 3;
    constexpr int HEADING_MOST = 16;
    for (size_t at = 0; at < sheet->columns; at++) {
        const char *text = sheet_cell(sheet, row, at).text;
        if (text[0] != '\0' &&
            (utf8_count(text) > HEADING_MOST || errand_shape_is_value(text, arena))) {
            return false;
        }
    }
    return errand_header_count_texts(sheet, row, &(size_t){}, arena) >= TEXTS_LEAST;
}

/* Returns the index of the header row, or the sheet's number of rows if it has no header. */
static size_t find_header_row(const struct sheet *sheet, bool takes_unknown, struct arena *arena)
{
    size_t best = sheet->rows;
    int most = 0;
    for (size_t row = 0; row < sheet->rows && row < HEADER_ROWS_MAX; row++) {
        struct row_survey found = survey_row(sheet, row);
        if (is_header(sheet, row)) {
            return row;
        }
        int weight = found.roles >= 2 || found.has_name ? 2 + found.roles : 0;
        if (weight == 0 && takes_unknown && may_be_header(sheet, row, arena)) {
            weight = 1;
        }
        best = weight > most ? row : best;
        most = weight > most ? weight : most;
    }
    return best;
}

/* Returns the error message for a sheet without a header. It names the first cell of the fullest
 * row, where a header would be. */
static const char *say_no_header(const struct errand_list *list, const struct errand_header *header)
{
    size_t best = 0, best_at = 0, most = 0;
    for (size_t row = 0, at = 0; row < HEADER_ROWS_MAX; row++) {
        size_t n = errand_header_count_texts(header->sheet, row, &at, list->arena);
        if (n > most) {
            best = row;
            best_at = at;
            most = n;
        }
    }
    return errand_header_say_cell(list, header, MSG_ERRAND_REFUSAL_NO_HEADING, best, best_at);
}

/* Returns the first column whose heading looks like a data value or suggests a list of people, or
 * the sheet's number of columns if there is none. A list of errands may have a column for the name
 * of a clerk. */
static size_t find_odd_heading(const struct errand_header *header, struct arena *arena)
{
    size_t none = header->sheet->columns;
    bool has_name = errand_header_find_column(header, ERRAND_NAME) < none;
    for (size_t at = 0; at < none; at++) {
        const char *heading = header->columns[at].heading;
        if (heading[0] != '\0' && header->columns[at].role == COLUMN_UNKNOWN &&
            (errand_shape_is_value(heading, arena) ||
             (!has_name &&
              word_list_has(MSG_ERRAND_SIGNS_PEOPLE, errand_cell_fold(heading, arena))))) {
            return at;
        }
    }
    return none;
}

const char *errand_header_find(const struct errand_list *list, struct errand_header *header,
                               bool takes_unknown)
{
    const struct sheet *sheet = header->sheet;
    for (size_t at = 0; at < sheet->columns; at++) {
        size_t row = find_label(sheet, at, list->arena);
        if (row > 0) {
            return errand_header_say_cell(list, header, MSG_ERRAND_REFUSAL_LABELS, row, at);
        }
    }
    size_t row = find_header_row(sheet, takes_unknown, list->arena);
    if (row == sheet->rows) {
        return say_no_header(list, header);
    }
    if (row > 0 && survey_row(sheet, row - 1).roles > 0 &&
        is_second_row(sheet, row - 1, row, list->arena)) {
        row--;
    }
    errand_header_read(header, row, list->arena);
    size_t odd = find_odd_heading(header, list->arena);
    return odd < sheet->columns
               ? errand_header_say_cell(list, header, MSG_ERRAND_REFUSAL_NO_HEADING, row, odd)
               : nullptr;
}
