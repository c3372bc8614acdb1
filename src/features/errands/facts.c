/* Turns the cells of a spreadsheet row into the texts of an errand (an entry of the guide to
 * government services). A cell that does not fit its column is flagged with a doubt for the user to
 * check. */
#include <string.h>

#include "base/ascii.h"
#include "base/str.h"
#include "base/utf8.h"
#include "core/i18n/msg/errand_import.h"
#include "core/i18n/msg/errands.h"
#include "core/i18n/word_list.h"
#include "features/errands/cells.h"
#include "features/errands/reading.h"
#include "features/errands/shape.h"

static bool says(const struct errand_reading *reading, enum msg words, const char *text)
{
    return word_list_has(words, errand_cell_fold(text, reading->list->arena));
}

static struct cell get_own(const struct errand_reading *reading, size_t at)
{
    return sheet_cell(reading->header->sheet, reading->row, at);
}

const char *errand_facts_get_cell(const struct errand_reading *reading, int role)
{
    size_t at = errand_header_find_column(reading->header, role);
    return at < reading->header->sheet->columns && reading->cells[at] != nullptr
               ? reading->cells[at]
               : "";
}

void errand_facts_read_cells(struct errand_reading *reading)
{
    const struct errand_header *header = reading->header;
    bool is_export = errand_header_find_column(header, COLUMN_ID) < header->sheet->columns;
    for (size_t at = 0; at < header->sheet->columns; at++) {
        const char *text = get_own(reading, at).text;
        if (says(reading, MSG_ERRAND_WORDS_DITTO, text)) {
            reading->cells[at] = reading->is_above_partial[at] ? text : reading->above[at];
            continue;
        }
        if (text[0] != '\0' && !is_export) {
            bool is_name = errand_role_find_field(header->columns[at].role) == ERRAND_NAME;
            reading->marks[at] = errand_mark_take(&text, is_name, reading->list->arena);
        }
        reading->cells[at] = errand_cell_is_unstated(text, reading->list->arena) ? "" : text;
    }
}

const char *errand_facts_join_lines(const struct errand_reading *reading, const char *lines)
{
    const char *joined = "";
    for (size_t len = 0; *lines != '\0'; lines += len + (lines[len] == '\n')) {
        len = strcspn(lines, "\n");
        const char *line = arena_strndup(reading->list->arena, lines, len);
        joined =
            joined[0] != '\0' ? ERRAND_WRITE(reading, MSG_ERRAND_LIST_AND, joined, line) : line;
    }
    return joined;
}

/* ---- doubts ---- */

void errand_facts_doubt(struct errand_reading *reading, int field, const char *why)
{
    const char **doubt = &reading->errand.doubts[field];
    *doubt = *doubt != nullptr ? *doubt : why;
}

static const char *name_cell(const struct errand_reading *reading, size_t at)
{
    return sheet_cell_name(reading->row, at, reading->list->arena);
}

/* Flags a cell as doubtful. The message `why` gets the cell's name and text as its arguments. */
static void doubt_cell(struct errand_reading *reading, int field, size_t at, enum msg why)
{
    struct errand_list *list = reading->list;
    const char *heading = reading->header->columns[at].heading, *cell = name_cell(reading, at);
    const char *text =
        errand_cell_quote(reading->cells[at] != nullptr ? reading->cells[at] : "", list->arena);
    errand_facts_doubt(reading, field,
                       why == MSG_ERRAND_DOUBT_MISFIT ? say(list, why, cell, text, heading)
                                                      : say(list, why, cell, text));
}

static void doubt_row(struct errand_reading *reading, size_t at, const char *why)
{
    errand_facts_doubt(reading, ERRAND_FIELDS,
                       say(reading->list, MSG_ERRAND_DOUBT_AT, name_cell(reading, at), why));
}

/* Flags the whole row if this cell says something about it, such as that the errand is no longer
 * offered. Cells of columns that are not imported count too. */
static void check_row(struct errand_reading *reading, size_t at)
{
    struct errand_list *list = reading->list;
    const struct errand_column *column = &reading->header->columns[at];
    struct cell cell = get_own(reading, at);
    const char *word =
        errand_cell_fold(reading->cells[at] != nullptr ? reading->cells[at] : "", list->arena);
    int field = errand_role_find_field(column->role);
    bool is_status = column->role == COLUMN_STATUS;
    bool says_no = !column->is_answered && word_list_has(MSG_ERRAND_WORDS_NO, word);
    bool says_yes = !column->is_answered && word_list_has(MSG_ERRAND_WORDS_YES, word);
    if (word_list_find(MSG_ERRAND_SIGNS_WITHDRAWN, word) != nullptr ||
        (column->role != COLUMN_SUBNAME && word_list_has(MSG_ERRAND_SIGNS_STOPS, word)) ||
        (is_status && says_no)) {
        reading->errand.is_withdrawn = true;
        doubt_cell(reading, ERRAND_FIELDS, at, MSG_ERRAND_DOUBT_WITHDRAWN);
    } else if (word[0] != '\0' &&
               ((is_status && !says_yes && !word_list_has(MSG_ERRAND_SIGNS_LIVE, word)) ||
                (column->role == COLUMN_SERIAL && (unsigned char)word[0] > '~' &&
                 !errand_shape_is_circled(word) &&
                 word_list_measure_start(MSG_ERRAND_SIGNS_NUMERALS, word) == 0))) {
        doubt_cell(reading, ERRAND_FIELDS, at, MSG_ERRAND_DOUBT_MISFIT);
    }
    if (cell.is_hidden || (cell.is_struck && field == ERRAND_NAME)) {
        reading->errand.is_withdrawn |= cell.is_struck && field == ERRAND_NAME;
        doubt_row(reading, at, say(list, MSG_ERRAND_LIST_IS_STRUCK));
    } else if (cell.has_struck && field < ERRAND_FIELDS && !reading->errand.is_withdrawn) {
        doubt_cell(reading, field, at, MSG_ERRAND_DOUBT_STRUCK);
    }
    if (cell.has_comment) {
        errand_facts_doubt(reading, ERRAND_FIELDS,
                           say(list, MSG_ERRAND_DOUBT_COMMENT, name_cell(reading, at)));
    }
}

/* Returns the cell's text, and flags it as doubtful if a spreadsheet program has turned it into a
 * number, a date or a formula. */
static const char *take_text(struct errand_reading *reading, size_t at)
{
    struct errand_list *list = reading->list;
    const struct errand_column *column = &reading->header->columns[at];
    const char *text = reading->cells[at];
    size_t zeros = 0;
    const char *digits = text != nullptr ? spreadsheet_digits(text, list->arena, &zeros) : "";
    if (text == nullptr || get_own(reading, at).is_date || zeros > 0 ||
        says(reading, MSG_ERRAND_WORDS_ERRORS, text)) {
        errand_facts_doubt(
            reading, errand_role_find_field(column->role),
            say(list, text == nullptr ? MSG_ERRAND_LIST_NOTHING_ABOVE : MSG_ERRAND_LIST_SPOILT,
                column->heading, name_cell(reading, at)));
    }
    return zeros > 0 ? text : digits;
}

/* Flags a text that does not fit its column as doubtful, and returns the text as it is to be
 * stored. */
static const char *check_shape(struct errand_reading *reading, size_t at, const char *text)
{
    static const enum msg doubts[] = {[SHAPE_OTHER] = MSG_ERRAND_DOUBT_MISFIT,
                                      [SHAPE_SEVERAL] = MSG_ERRAND_DOUBT_SEVERAL,
                                      [SHAPE_REFERS] = MSG_ERRAND_DOUBT_REFERS,
                                      [SHAPE_UNSETTLED] = MSG_ERRAND_DOUBT_UNSETTLED};
    struct errand_list *list = reading->list;
    const struct errand_column *column = &reading->header->columns[at];
    int field = errand_role_find_field(column->role);
    enum errand_shape shape = errand_shape_check(column->role, text, list->arena);
    bool is_allowed = shape == SHAPE_FITS || (shape == SHAPE_SEVERAL && column->may_be_mixed);
    if (is_allowed && field == ERRAND_PHONE && reading->errand.id[0] == '\0') {
        const char *number = errand_shape_take_phone(text, shape != SHAPE_FITS, list->arena);
        is_allowed = number[0] != '\0';
        text = is_allowed ? number : text;
    }
    if (shape == SHAPE_LACKS_ZERO) {
        errand_facts_doubt(reading, field,
                           say(list, MSG_ERRAND_DOUBT_AT, name_cell(reading, at),
                               say(list, MSG_ERRAND_LIST_LACKS_ZERO, text)));
    } else if (!is_allowed) {
        doubt_cell(reading, field, at, doubts[shape]);
    }
    return text;
}

/* ---- wording ---- */

static const char *word_paper(struct errand_reading *reading, const char *paper)
{
    struct arena *arena = reading->list->arena;
    const char *copies =
        spreadsheet_digits(errand_facts_get_cell(reading, COLUMN_PAPER_COPIES), arena, &(size_t){});
    const char *need = errand_facts_get_cell(reading, COLUMN_PAPER_NEED);
    if (errand_shape_is_number(copies, arena)) {
        copies =
            str_equal(copies, "0") ? "" : ERRAND_WRITE(reading, MSG_ERRAND_LIST_COPIES, copies);
    }
    if (says(reading, MSG_ERRAND_WORDS_NO, need)) {
        need = text_get(LANG_ZH, MSG_ERRAND_LIST_OPTIONAL);
    } else if (says(reading, MSG_ERRAND_WORDS_YES, need)) {
        need = "";
    }
    const char *details = errand_facts_get_cell(reading, COLUMN_PAPER_FORM);
    details = errand_facts_join_lines(
        reading, errand_cell_append(errand_cell_append(details, copies, arena), need, arena));
    return errand_cell_join(
        details[0] != '\0' ? ERRAND_WRITE(reading, MSG_ERRAND_LIST_WITH, paper, details) : paper,
        arena);
}

/* Gives a bare number the unit in the next column, or else that of its own column. */
static const char *add_unit(const struct errand_reading *reading, size_t at, const char *text)
{
    struct arena *arena = reading->list->arena;
    const struct errand_header *header = reading->header;
    const char *unit = header->columns[at].unit;
    if (!errand_shape_is_number(text, arena)) {
        return text;
    }
    if (at + 1 < header->sheet->columns && header->columns[at + 1].role == COLUMN_UNIT &&
        reading->cells[at + 1] != nullptr && reading->cells[at + 1][0] != '\0') {
        unit = errand_columns_word_unit(reading->cells[at + 1], arena);
    }
    if (word_list_find(MSG_ERRAND_SIGNS_AT_ONCE, unit) != nullptr) {
        return str_equal(text, "0") || str_equal(text, "1") ? unit : text;
    }
    return arena_printf(arena, "%s%s", text, unit);
}

/* Returns what a yes or a no means in this column, or NULL if it is to be read as a text. Under a
 * heading that is not understood, such as "free?", neither tells whether there is a fee. */
static const char *word_yes_or_no(struct errand_reading *reading, size_t at, bool is_yes)
{
    const struct errand_column *column = &reading->header->columns[at];
    int field = errand_role_find_field(column->role);
    bool is_question = word_list_find(MSG_ERRAND_SIGNS_WHETHER, column->heading) != nullptr;
    if (field == ERRAND_NOTE && (is_yes || is_question)) {
        return nullptr;
    }
    if (column->is_answered && (is_question || is_yes) && field != ERRAND_NOTE &&
        (is_question || (field != ERRAND_BRING && field != ERRAND_WHERE))) {
        doubt_cell(reading, field, at, MSG_ERRAND_DOUBT_MISFIT);
        return ERRAND_WRITE(reading, MSG_ERRAND_LIST_LABELLED, column->heading, reading->cells[at]);
    }
    if (field == ERRAND_COST) {
        return text_get(LANG_ZH, is_yes ? MSG_ERRAND_LIST_HAS_FEE : MSG_ERRAND_LIST_NO_FEE);
    }
    if (!is_yes) {
        bool is_whole = field == ERRAND_BRING && !column->is_labelled;
        return is_whole ? text_get(LANG_ZH, MSG_ERRAND_LIST_NO_PAPERS) : "";
    }
    if (column->role == COLUMN_LEVEL) {
        return ERRAND_WRITE(reading, MSG_ERRAND_LIST_HANDLES, column->heading);
    }
    /* A tick in a column that is headed with the name of a document or a place stands for that
     * name. */
    return column->is_answered ? check_shape(reading, at, column->heading) : nullptr;
}

/* Returns the wording with which a filled cell is stored in the errand. */
static const char *word_cell(struct errand_reading *reading, size_t at, const char *text)
{
    const struct errand_column *column = &reading->header->columns[at];
    bool is_yes = says(reading, MSG_ERRAND_WORDS_YES, text);
    bool is_no = says(reading, MSG_ERRAND_WORDS_NO, text) ||
                 (column->role == ERRAND_COST &&
                  str_equal(errand_cell_fold(text, reading->list->arena), "0"));
    if (errand_role_describes_paper(column->role)) {
        return "";
    }
    const char *meant = is_yes || is_no ? word_yes_or_no(reading, at, is_yes) : nullptr;
    if (meant != nullptr) {
        return meant;
    }
    if (errand_columns_numbers_place(column, text, reading->list->arena)) {
        return ERRAND_WRITE(reading, MSG_ERRAND_LIST_LABELLED, column->heading, text);
    }
    text = check_shape(reading, at, add_unit(reading, at, text));
    if (column->role == COLUMN_PAPER) {
        text = word_paper(reading, text);
    } else if (column->role == ERRAND_BRING) {
        text = errand_cell_split_papers(text, reading->list->arena);
    }
    if (!column->is_labelled) {
        return text;
    }
    return ERRAND_WRITE(reading, MSG_ERRAND_LIST_LABELLED, column->heading,
                        column->role == ERRAND_BRING ? errand_facts_join_lines(reading, text)
                                                     : text);
}

/* ---- blanks ---- */

static bool is_blank_below_text(const struct errand_reading *reading, size_t at)
{
    const struct errand_header *header = reading->header;
    return reading->above[at] != nullptr && reading->above[at][0] != '\0' &&
           get_own(reading, at).text[0] == '\0' &&
           errand_header_find_column(header, COLUMN_ID) == header->sheet->columns;
}

static struct list_question make_question(const struct errand_reading *reading, const char *kind,
                                          const char *text)
{
    struct arena *arena = reading->list->arena;
    return (struct list_question){.id = arena_printf(arena, "%s.%s", kind, reading->header->key),
                                  .text = text,
                                  .about = errand_columns_describe(reading->header, kind, arena)};
}

/* Returns whether this cell is blank and stands for the text above it. The user is asked once for
 * each table, because a blank may mean "nothing", but merged cells are also blank in a CSV file. */
static bool fills_blank(struct errand_reading *reading, size_t at)
{
    struct errand_list *list = reading->list;
    if (!is_blank_below_text(reading, at)) {
        return false;
    }
    if (!reading->fills_blanks.is_asked) {
        struct list_question question =
            make_question(reading, "blanks",
                          say(list, MSG_ERRAND_LIST_ASK_BLANKS, reading->errand.place,
                              reading->header->columns[at].heading,
                              errand_cell_quote(reading->above[at], list->arena)));
        /* The user's answer is not remembered, because in the next imported spreadsheet a blank may
         * really mean "nothing". */
        question.about = nullptr;
        reading->fills_blanks = (struct late_answer){
            true, errand_list_pose_whether(list, question, MSG_ERRAND_LIST_BLANKS_STAY,
                                           MSG_ERRAND_LIST_BLANKS_REPEAT) == 1};
    }
    return reading->fills_blanks.is_yes;
}

/* Returns whether a blank name cell beside the sub-name `part` stands for the name above it.
 * Neither choice is a safe default, so the user must answer before the import. */
static bool fills_name(struct errand_reading *reading, size_t at, const char *part)
{
    struct errand_list *list = reading->list;
    if (!is_blank_below_text(reading, at)) {
        return false;
    }
    if (!reading->fills_names.is_asked) {
        struct list_question question = make_question(
            reading, "names",
            errand_header_say_place(list, reading->header,
                                    say(list, MSG_ERRAND_ASK_MAIN_NAME, name_cell(reading, at),
                                        part, errand_cell_quote(reading->above[at], list->arena))));
        question.is_required = true;
        reading->fills_names = (struct late_answer){
            true, errand_list_pose_whether(list, question, MSG_ERRAND_ASK_STANDS_ALONE,
                                           MSG_ERRAND_ASK_BELONGS) == 1};
    }
    return reading->fills_names.is_yes;
}

/* ---- the row ---- */

const char *errand_facts_join_names(const struct errand_reading *reading, const char *first,
                                    const char *part)
{
    constexpr int SHORT_PART_MOST = 4;
    if (part[0] == '\0' || str_starts(first, part)) {
        return first;
    }
    if (strstr(part, first) != nullptr) {
        return part;
    }
    return utf8_count(part) <= SHORT_PART_MOST
               ? arena_printf(reading->list->arena, "%s%s", first, part)
               : ERRAND_WRITE(reading, MSG_ERRAND_LIST_LABELLED, first, part);
}

const char *errand_facts_read_name(struct errand_reading *reading)
{
    const char *name = "";
    for (size_t at = reading->header->sheet->columns; at-- > 0;) {
        if (errand_role_find_field(reading->header->columns[at].role) != ERRAND_NAME) {
            continue;
        }
        if (name[0] != '\0' && fills_name(reading, at, name)) {
            reading->cells[at] = reading->above[at];
        }
        const char *part = reading->cells[at];
        if (part != nullptr && !says(reading, MSG_ERRAND_WORDS_NO, part)) {
            name = errand_facts_join_names(reading, errand_cell_join(part, reading->list->arena),
                                           name);
        }
    }
    return name;
}

/* Appends a line to a field of the errand. "No papers needed" is replaced by any line that names a
 * document. An errand has only one fee, one time limit and so on, so a second value from a further
 * row is flagged as doubtful. */
static void add_line(struct errand_reading *reading, size_t at, const char *line, bool is_first_row)
{
    int field = errand_role_find_field(reading->header->columns[at].role);
    const char **text = &reading->errand.listed[field];
    const char *none = text_get(LANG_ZH, MSG_ERRAND_LIST_NO_PAPERS);
    const char *no_fee = text_get(LANG_ZH, MSG_ERRAND_LIST_NO_FEE);
    if (*text == nullptr || (*text)[0] == '\0' || (line[0] != '\0' && str_equal(*text, none))) {
        *text = line;
        return;
    }
    const char *before = *text;
    bool is_free =
        says(reading, MSG_ERRAND_SIGNS_FREE, reading->cells[at] ? reading->cells[at] : "");
    if (str_equal(line, none) || (is_free && str_equal(before, no_fee))) {
        return;
    }
    *text = errand_cell_append(before, line, reading->list->arena);
    bool may_grow = is_first_row || field == ERRAND_BRING || field == ERRAND_NOTE;
    if (*text != before && (!may_grow || str_equal(before, no_fee) || str_equal(line, no_fee))) {
        doubt_cell(reading, field, at, MSG_ERRAND_DOUBT_DIFFERS);
    }
}

static void add_cell(struct errand_reading *reading, size_t at, bool is_first_row)
{
    int role = reading->header->columns[at].role;
    const char *takes = reading->errand.listed[ERRAND_TAKES];
    bool may_repeat = role == ERRAND_TOPIC || role == ERRAND_WHERE || role == ERRAND_WHEN ||
                      role == ERRAND_PHONE || role == COLUMN_OFFICE;
    if (role == COLUMN_LEGAL_TAKES && takes != nullptr && takes[0] != '\0') {
        return;
    }
    if (is_first_row && may_repeat && fills_blank(reading, at)) {
        reading->cells[at] = reading->above[at];
    }
    const char *text = take_text(reading, at);
    if (errand_role_find_field(role) != ERRAND_NAME) {
        add_line(reading, at, text[0] != '\0' ? word_cell(reading, at, text) : "", is_first_row);
    } else if (text[0] != '\0' && !says(reading, MSG_ERRAND_WORDS_NO, text)) {
        (void)check_shape(reading, at, text);
    }
}

/* Adds the row's cells to the errand. Several columns can feed one field, so they are read in the
 * order of their roles and not of the sheet: the office's name follows the address, and the
 * procedure's steps follow the note. */
void errand_facts_add(struct errand_reading *reading, bool is_first_row)
{
    const struct errand_header *header = reading->header;
    for (size_t at = 0; at < header->sheet->columns; at++) {
        check_row(reading, at);
    }
    for (int role = 0; role < COLUMN_SERIAL; role++) {
        for (size_t at = 0; at < header->sheet->columns; at++) {
            if (header->columns[at].role == role) {
                add_cell(reading, at, is_first_row);
            }
        }
    }
    for (size_t at = 0; at < header->sheet->columns; at++) {
        if (reading->marks[at] != nullptr && reading->cells[at] != nullptr &&
            reading->cells[at][0] != '\0' && header->columns[at].role <= COLUMN_SERIAL) {
            reading->errand.marks = errand_mark_add(reading->errand.marks, reading->marks[at],
                                                    name_cell(reading, at), reading->list->arena);
        }
    }
}
