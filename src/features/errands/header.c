#include "features/errands/header.h"

#include <string.h>

#include "base/ascii.h"
#include "base/str.h"
#include "core/i18n/msg/errands.h"
#include "core/i18n/word_list.h"
#include "features/errands/cells.h"

constexpr int HEADER_ROWS_MAX = 30;

static const struct {
    enum msg headings;
    int field;
} roles[COLUMN_UNKNOWN] = {
    [ERRAND_BRING] = {MSG_ERRAND_WORDS_BRING, ERRAND_BRING},
    [ERRAND_WHERE] = {MSG_ERRAND_WORDS_WHERE, ERRAND_WHERE},
    [ERRAND_WHEN] = {MSG_ERRAND_WORDS_WHEN, ERRAND_WHEN},
    [ERRAND_PHONE] = {MSG_ERRAND_WORDS_PHONE, ERRAND_PHONE},
    [ERRAND_WHOM] = {MSG_ERRAND_WORDS_WHOM, ERRAND_WHOM},
    [ERRAND_TAKES] = {MSG_ERRAND_WORDS_TAKES, ERRAND_TAKES},
    [ERRAND_COST] = {MSG_ERRAND_WORDS_COST, ERRAND_COST},
    [ERRAND_NOTE] = {MSG_ERRAND_WORDS_NOTE, ERRAND_NOTE},
    [ERRAND_TOPIC] = {MSG_ERRAND_WORDS_TOPIC, ERRAND_TOPIC},
    [ERRAND_NAME] = {MSG_ERRAND_WORDS_NAME, ERRAND_NAME},
    [ERRAND_FOUND_BY] = {MSG_ERRAND_WORDS_FOUND_BY, ERRAND_FOUND_BY},
    [COLUMN_SUBNAME] = {MSG_ERRAND_WORDS_SUBNAME, ERRAND_NAME},
    [COLUMN_PAPER] = {MSG_ERRAND_WORDS_PAPER, ERRAND_BRING},
    [COLUMN_PAPER_FORM] = {MSG_ERRAND_WORDS_PAPER_FORM, ERRAND_BRING},
    [COLUMN_PAPER_COPIES] = {MSG_ERRAND_WORDS_PAPER_COPIES, ERRAND_BRING},
    [COLUMN_PAPER_NEED] = {MSG_ERRAND_WORDS_PAPER_NEED, ERRAND_BRING},
    [COLUMN_OFFICE] = {MSG_ERRAND_WORDS_OFFICE, ERRAND_WHERE},
    [COLUMN_LEVEL] = {MSG_ERRAND_WORDS_LEVEL, ERRAND_WHERE},
    [COLUMN_STEPS] = {MSG_ERRAND_WORDS_STEPS, ERRAND_NOTE},
    [COLUMN_SERIAL] = {MSG_ERRAND_WORDS_SERIAL, ERRAND_FIELDS},
    [COLUMN_ID] = {MSG_ERRAND_WORDS_ID, ERRAND_FIELDS},
    [COLUMN_KIND] = {MSG_ERRAND_WORDS_KIND, ERRAND_FIELDS},
    [COLUMN_UNUSED] = {MSG_ERRAND_WORDS_UNUSED, ERRAND_FIELDS},
};

int errand_header_find_field(int role)
{
    return role < COLUMN_UNKNOWN ? roles[role].field : ERRAND_FIELDS;
}

int errand_header_read_role(const char *heading, struct arena *arena)
{
    const char *word = errand_cell_fold(heading, arena);
    word += word[0] == '*';
    word = arena_strndup(arena, word, strcspn(word, "(*:"));
    int role = 0;
    while (role < COLUMN_UNKNOWN && !word_list_has(roles[role].headings, word)) {
        role++;
    }
    return role;
}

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
               ? ERRAND_SAY(list, MSG_ERRAND_LIST_IN_SHEET, header->sheet->name, words)
               : words;
}

/* ---- finding the header ---- */

bool errand_header_is_empty_row(const struct sheet *sheet, size_t row, struct arena *arena)
{
    for (size_t at = 0; at < sheet->columns; at++) {
        const char *text = sheet_cell(sheet, row, at).text;
        if (text[0] != '\0' &&
            !word_list_has(MSG_ERRAND_WORDS_UNSTATED, errand_cell_fold(text, arena))) {
            return false;
        }
    }
    return true;
}

/* Returns how many different known column headings (name, phone, fee and so on) the row has. The
 * caller uses the count to recognise a table's header row. */
static int count_roles(const struct sheet *sheet, size_t row, struct arena *arena)
{
    bool is_seen[COLUMN_UNKNOWN + 1] = {[COLUMN_UNKNOWN] = true};
    int n = 0;
    for (size_t at = 0; at < sheet->columns; at++) {
        int role = errand_header_read_role(sheet_cell(sheet, row, at).text, arena);
        n += !is_seen[role];
        is_seen[role] = true;
    }
    return n;
}

/* Returns whether `row` is the lower half of a two-row table header, with subheadings for the row
 * `first`. Blank and merged cells are ignored. Any text other than a known heading in the name or
 * serial number column shows that the row holds data instead. */
static bool is_second_row(const struct sheet *sheet, size_t first, size_t row, struct arena *arena)
{
    bool has_own = false;
    for (size_t at = 0; at < sheet->columns; at++) {
        struct cell cell = sheet_cell(sheet, row, at);
        int above = errand_header_read_role(sheet_cell(sheet, first, at).text, arena);
        bool is_heading = errand_header_read_role(cell.text, arena) != COLUMN_UNKNOWN;
        if (cell.text[0] == '\0' || cell.is_merged) {
            continue;
        }
        if (!is_heading && (above == ERRAND_NAME || above == COLUMN_SERIAL)) {
            return false;
        }
        has_own = has_own || is_heading || above == COLUMN_LEVEL;
    }
    return has_own;
}

static const char *read_unit(const char *heading, struct arena *arena)
{
    const char *open = strchr(errand_cell_fold(heading, arena), '(');
    const char *unit =
        open != nullptr ? arena_strndup(arena, open + 1, strcspn(open + 1, ")")) : "";
    const char *counted =
        /* The unit is later appended to bare numbers in the column, so each spelling of "working
         * days" is replaced by the Chinese wording that can follow a number. */
        text_get(LANG_ZH, MSG_ERRAND_LIST_WORKING_DAYS);
    return !word_list_has(MSG_ERRAND_WORDS_UNITS, unit)         ? ""
           : word_list_has(MSG_ERRAND_WORDS_WORKING_DAYS, unit) ? counted
                                                                : unit;
}

/* Returns what a spreadsheet column holds (its role), its heading and its unit, given its cells in
 * the upper and lower header rows. A vague heading such as 名称 (name) or 电话 (phone) is read
 * together with the heading above it, unless that is a note such as "Updated: 20 November". */
static struct errand_column read_column(const char *upper, const char *lower, bool has_name,
                                        struct arena *arena)
{
    const char *heading = errand_cell_join(lower[0] != '\0' ? lower : upper, arena);
    const char *group = errand_cell_join(upper, arena), *unit = read_unit(heading, arena);
    int role = errand_header_read_role(heading, arena),
        above = errand_header_read_role(group, arena);
    bool is_divided =
        !str_equal(heading, group) && strchr(errand_cell_fold(group, arena), ':') == nullptr;
    const char *both = is_divided ? arena_printf(arena, "%s %s", group, heading) : heading;
    if (above == COLUMN_LEVEL) {
        role = is_divided ? COLUMN_LEVEL : COLUMN_OFFICE;
    } else if (role == ERRAND_NAME && has_name) {
        bool is_of_other =
            is_divided && above != COLUMN_UNKNOWN && errand_header_find_field(above) != ERRAND_NAME;
        role = is_of_other ? above : COLUMN_SUBNAME;
        heading = is_of_other ? group : heading;
    } else if ((role == ERRAND_PHONE || role == ERRAND_WHERE || role == ERRAND_WHEN) &&
               word_list_find(MSG_ERRAND_WORDS_UNUSED, both) != nullptr) {
        /* The heading has a word such as "complaints", so the column may not be for applicants.
         * Marking it unknown makes the import ask the user what it holds. */
        role = COLUMN_UNKNOWN;
        heading = both;
    }
    return (struct errand_column){role, heading, unit};
}

static void read_columns(struct errand_header *header, size_t row, struct arena *arena)
{
    const struct sheet *sheet = header->sheet;
    size_t next = row + 1 + errand_header_is_empty_row(sheet, row + 1, arena);
    bool has_two = is_second_row(sheet, row, next, arena), has_name = false;
    const char *upper = "";
    header->row = row;
    header->first_row = next + has_two;
    for (size_t at = 0; at < sheet->columns; at++) {
        struct cell top = sheet_cell(sheet, row, at);
        const char *lower = has_two ? sheet_cell(sheet, next, at).text : "";
        /* In a CSV file, a heading that spans several columns is stored only in the first of them,
         * so a blank cell above a subheading keeps the previous column's heading. */
        upper = top.text[0] != '\0' || lower[0] == '\0' ? top.text : upper;
        header->columns[at] = read_column(upper, lower, has_name, arena);
        has_name = has_name || header->columns[at].role == ERRAND_NAME;
    }
    size_t sub = errand_header_find_column(header, COLUMN_SUBNAME);
    if (!has_name && sub < sheet->columns) {
        header->columns[sub].role = ERRAND_NAME;
    }
}

bool errand_header_find(const struct errand_list *list, struct errand_header *header)
{
    const struct sheet *sheet = header->sheet;
    size_t best = 0;
    int most = 0;
    for (size_t row = 0; row < sheet->rows && row < HEADER_ROWS_MAX; row++) {
        int n = count_roles(sheet, row, list->arena);
        best = n > most ? row : best;
        most = n > most ? n : most;
    }
    if (best > 0 && count_roles(sheet, best - 1, list->arena) > 0 &&
        is_second_row(sheet, best - 1, best, list->arena)) {
        best--;
    }
    read_columns(header, best, list->arena);
    size_t name = errand_header_find_column(header, ERRAND_NAME), labels = 0;
    /* Count the headings, such as "phone" or "fee", that appear down the name column. Two or more
     * show that the sheet has a block of labels and values for each errand instead of a table, so
     * it is reported as having no header. */
    for (size_t row = header->first_row; row < sheet->rows && row < HEADER_ROWS_MAX; row++) {
        int role = errand_header_read_role(sheet_cell(sheet, row, name).text, list->arena);
        labels += role != COLUMN_UNKNOWN && role != ERRAND_NAME;
    }
    return labels < 2 && (most >= 2 || name < sheet->columns);
}

/* ---- a second table on the sheet ---- */

static void remark_on_other(struct errand_list *list, const struct errand_header *header,
                            size_t row, size_t column)
{
    const char *words =
        ERRAND_SAY(list, MSG_ERRAND_LIST_OTHER_TABLE, sheet_cell_name(row, column, list->arena));
    errand_list_remark(list, true, errand_header_say_place(list, header, words));
}

bool errand_header_meet_other(struct errand_list *list, const struct errand_header *header,
                              size_t row)
{
    const struct sheet *sheet = header->sheet;
    bool has_name = false, differs = false;
    for (size_t at = 0; at < sheet->columns; at++) {
        has_name |= word_list_has(MSG_ERRAND_WORDS_NAME,
                                  errand_cell_fold(sheet_cell(sheet, row, at).text, list->arena));
    }
    for (size_t at = 0; has_name && !differs && at < sheet->columns; at++) {
        const char *text = sheet_cell(sheet, row, at).text;
        int role = errand_header_read_role(text, list->arena);
        differs = text[0] != '\0';
        for (size_t own = header->row; own < header->first_row; own++) {
            differs &=
                role != errand_header_read_role(sheet_cell(sheet, own, at).text, list->arena);
        }
    }
    if (!differs || count_roles(sheet, row, list->arena) < 2) {
        return false;
    }
    remark_on_other(list, header, row, 0);
    return true;
}

/* Marks the columns of a second table to the right of the first as unused, and tells the user so.
 * The second table is recognised by a repetition of the name column's heading. */
static void drop_table_beside(struct errand_list *list, struct errand_header *header)
{
    size_t name = errand_header_find_column(header, ERRAND_NAME), end = header->sheet->columns;
    size_t at = errand_header_find_column(header, COLUMN_SUBNAME);
    if (at < end && at > name + 1 &&
        str_equal(header->columns[at].heading, header->columns[name].heading)) {
        remark_on_other(list, header, header->row, at);
        for (at -= name < at - name ? name : 0; at < end; at++) {
            header->columns[at].role = COLUMN_UNUSED;
        }
    }
}

/* ---- asking the user about unclear columns ---- */

struct column_survey {
    const char *sample; /* the column's first text, or NULL if the column is empty */
    size_t cells, legal_kinds, numbers, durations;
};

static struct column_survey survey(const struct errand_header *header, size_t at,
                                   struct arena *arena)
{
    struct column_survey found = {};
    for (size_t row = header->first_row; row < header->sheet->rows; row++) {
        struct cell cell = sheet_cell(header->sheet, row, at);
        if (cell.text[0] != '\0' && !cell.is_merged) {
            const char *word = errand_cell_fold(cell.text, arena);
            found.sample = found.sample != nullptr ? found.sample : cell.text;
            found.cells++;
            found.legal_kinds += word_list_has(MSG_ERRAND_WORDS_LEGAL_KINDS, word);
            found.numbers += word[ascii_count_digits(word)] == '\0';
            found.durations +=
                word_list_has(MSG_ERRAND_WORDS_DURATIONS, word + ascii_count_digits(word));
        }
    }
    return found;
}

static const char *say_column(const struct errand_list *list, const struct errand_header *header,
                              size_t at, enum msg question, const char *sample)
{
    const char *heading = header->columns[at].heading, *cell = sheet_cell_name(0, at, list->arena);
    return errand_header_say_place(list, header,
                                   ERRAND_SAY(list, question,
                                              arena_strndup(list->arena, cell, strlen(cell) - 1),
                                              errand_cell_quote(heading, list->arena),
                                              errand_cell_quote(sample, list->arena)));
}

static int ask_role(struct errand_list *list, const struct errand_header *header, size_t at,
                    const char *sample)
{
    struct errand_option options[ERRAND_FIELDS + 1] = {
        {"none", text_get(list->lang, MSG_ERRAND_LIST_LEAVE_OUT)}};
    for (int field = 0; field < ERRAND_FIELDS; field++) {
        options[field + 1] = (struct errand_option){text_number(list->arena, field),
                                                    errand_list_label_field(field, list->lang)};
    }
    size_t chosen =
        errand_list_ask(list, arena_printf(list->arena, "column.%zu.%zu", header->number, at),
                        say_column(list, header, at, MSG_ERRAND_LIST_ASK_COLUMN, sample), options,
                        ERRAND_FIELDS + 1);
    return chosen > 0 ? (int)chosen - 1 : COLUMN_UNUSED;
}

static void ask_unit(struct errand_list *list, struct errand_header *header, size_t at,
                     const char *sample)
{
    static const enum msg units[] = {MSG_ERRAND_LIST_AS_IT_IS, MSG_ERRAND_LIST_WORKING_DAYS,
                                     MSG_ERRAND_LIST_DAYS};
    struct errand_option options[3];
    for (int i = 0; i < 3; i++) {
        options[i] =
            (struct errand_option){text_number(list->arena, i), text_get(list->lang, units[i])};
    }
    size_t chosen =
        errand_list_ask(list, arena_printf(list->arena, "unit.%zu.%zu", header->number, at),
                        say_column(list, header, at, MSG_ERRAND_LIST_ASK_UNIT, sample), options, 3);
    header->columns[at].unit = chosen > 0 ? text_get(LANG_ZH, units[chosen]) : "";
}

static void settle_column(struct errand_list *list, struct errand_header *header, size_t at)
{
    struct errand_column *column = &header->columns[at];
    const size_t none = header->sheet->columns;
    struct column_survey found = survey(header, at, list->arena);
    bool is_kind = column->role == COLUMN_KIND || column->role == ERRAND_TOPIC;
    if ((found.sample == nullptr && column->role >= COLUMN_KIND) ||
        (is_kind && 2 * found.legal_kinds > found.cells)) {
        column->role = COLUMN_UNUSED;
    } else if (found.sample == nullptr || errand_header_find_column(header, COLUMN_ID) < none) {
        column->role = column->role == COLUMN_UNKNOWN ? ask_role(list, header, at, found.sample)
                                                      : column->role;
    } else if (column->role == COLUMN_KIND || column->role == COLUMN_UNKNOWN ||
               (column->role == ERRAND_TOPIC &&
                errand_header_find_column(header, ERRAND_TOPIC) < at) ||
               (column->role == ERRAND_WHEN && 2 * found.durations > found.cells) ||
               (column->role > COLUMN_PAPER && column->role <= COLUMN_PAPER_NEED &&
                errand_header_find_column(header, COLUMN_PAPER) == none &&
                errand_header_find_column(header, ERRAND_BRING) == none) ||
               (header->sheet->is_column_hidden[at] &&
                errand_header_find_field(column->role) < ERRAND_FIELDS)) {
        column->role = ask_role(list, header, at, found.sample);
    }
    if (column->role == ERRAND_TAKES && column->unit[0] == '\0' && found.numbers > 0) {
        ask_unit(list, header, at, found.sample);
    }
}

void errand_header_settle(struct errand_list *list, struct errand_header *header)
{
    const char *names[SPREADSHEET_COLUMNS_MAX] = {nullptr}, *unused[SPREADSHEET_COLUMNS_MAX];
    drop_table_beside(list, header);
    size_t n = 0, unused_len = 0, bring = errand_header_find_column(header, ERRAND_BRING);
    /* If the sheet has a column for a document's form, number of copies or necessity, each row
     * describes one document. The "what to bring" column is then read as one document per cell
     * instead of as a list. */
    if (bring < header->sheet->columns &&
        errand_header_find_column(header, COLUMN_PAPER) == header->sheet->columns) {
        for (int role = COLUMN_PAPER_FORM; role <= COLUMN_PAPER_NEED; role++) {
            if (errand_header_find_column(header, role) < header->sheet->columns) {
                header->columns[bring].role = COLUMN_PAPER;
            }
        }
    }
    for (size_t at = 0; at < header->sheet->columns; at++) {
        settle_column(list, header, at);
        const struct errand_column *column = &header->columns[at];
        const char *heading = errand_cell_quote(column->heading, list->arena);
        int field = errand_header_find_field(column->role);
        if (field < ERRAND_FIELDS) {
            names[n++] = arena_printf(list->arena, "%s \u2192 %s", heading,
                                      errand_list_label_field(field, list->lang));
        } else if (column->role == COLUMN_UNUSED && heading[0] != '\0') {
            unused[unused_len++] = heading;
        }
    }
    const char *line = text_join(list->arena, list->lang, names, n);
    if (unused_len > 0) {
        line = ERRAND_SAY(list, MSG_ERRAND_LIST_UNUSED, line,
                          text_join(list->arena, list->lang, unused, unused_len));
    }
    list->columns =
        errand_cell_append(list->columns, errand_header_say_place(list, header, line), list->arena);
}
