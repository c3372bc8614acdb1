/* Checks each column of an imported table against its heading, and asks the importing user about
 * the unclear ones. */
#include <string.h>

#include "base/scope.h"
#include "base/str.h"
#include "core/content/catalogue/errands.h"
#include "core/i18n/msg/errand_import.h"
#include "core/i18n/msg/errands.h"
#include "core/i18n/word_list.h"
#include "features/errands/cells.h"
#include "features/errands/header.h"
#include "features/errands/shape.h"

struct settling {
    struct errand_list *list;
    struct errand_header *header;
    /* for each row of the sheet: true if it is neither a title nor a header */
    const bool *is_entry;
};

const char *errand_columns_word_unit(const char *unit, struct arena *arena)
{
    const char *word = errand_cell_fold(unit, arena);
    if (word_list_has(MSG_ERRAND_WORDS_WORKING_DAYS, word)) {
        return text_get(LANG_ZH, MSG_ERRAND_LIST_WORKING_DAYS);
    }
    return word_list_has(MSG_ERRAND_SIGNS_COUNTED, word)
               ? text_fmt(arena, LANG_ZH, MSG_ERRAND_ASK_COUNTED, unit)
               : unit;
}

const char *errand_columns_describe(const struct errand_header *header, const char *question,
                                    struct arena *arena)
{
    for (size_t at = 0; at < header->sheet->columns; at++) {
        question = arena_printf(arena, "%s|%s", question, header->columns[at].heading);
    }
    return question;
}

bool errand_columns_numbers_place(const struct errand_column *column, const char *text,
                                  struct arena *arena)
{
    return column->role == ERRAND_WHERE && errand_shape_is_code(text, arena) &&
           word_list_measure_end(MSG_ERRAND_SIGNS_PLACE_ENDS, column->heading) > 0;
}

static bool has_column(const struct errand_header *header, int role)
{
    return errand_header_find_column(header, role) < header->sheet->columns;
}

/* ---- what a column holds ---- */

struct column_survey {
    size_t cells, legal_kinds, numbers, misfits, mixed;
    /* the first cell of each sort that is counted above, or NULL */
    const char *sample, *number, *misfit, *mixture;
};

static void count(size_t *n, const char **first, const char *text)
{
    *first = (*n)++ == 0 ? text : *first;
}

static struct column_survey survey(const struct settling *settling, size_t at)
{
    SCOPED_ARENA arena = {};
    const struct errand_header *header = settling->header;
    int role = header->columns[at].role, field = errand_role_find_field(role);
    bool has_units = field == ERRAND_TAKES || field == ERRAND_COST;
    struct column_survey found = {};
    for (size_t row = header->first_row; row < header->end; row++, arena_reset(&arena)) {
        struct cell cell = sheet_cell(header->sheet, row, at);
        if (!settling->is_entry[row] || cell.is_merged ||
            errand_cell_is_unstated(cell.text, &arena)) {
            continue;
        }
        const char *word = errand_cell_fold(cell.text, &arena);
        count(&found.cells, &found.sample, cell.text);
        found.legal_kinds += word_list_has(MSG_ERRAND_WORDS_LEGAL_KINDS, word);
        if (has_units && errand_shape_is_number(word, &arena)) {
            count(&found.numbers, &found.number, cell.text);
        } else if (!word_list_has(MSG_ERRAND_WORDS_NO, word) &&
                   !word_list_has(MSG_ERRAND_WORDS_YES, word) &&
                   !errand_columns_numbers_place(&header->columns[at], cell.text, &arena)) {
            enum errand_shape shape = errand_shape_check(role, cell.text, &arena);
            if (shape == SHAPE_OTHER) {
                count(&found.misfits, &found.misfit, cell.text);
            } else if (shape == SHAPE_SEVERAL) {
                count(&found.mixed, &found.mixture, cell.text);
            }
        }
    }
    return found;
}

/* ---- questions ---- */

static struct list_question make_question(const struct settling *settling, size_t at,
                                          const char *kind, enum msg text, const char *sample)
{
    const struct errand_list *list = settling->list;
    const struct errand_header *header = settling->header;
    const char *heading = header->columns[at].heading, *cell = sheet_cell_name(0, at, list->arena);
    return (struct list_question){
        .id = arena_printf(list->arena, "%s.%s.%zu", kind, header->key, at),
        .text = errand_header_say_place(
            list, header,
            say(list, text, arena_strndup(list->arena, cell, strlen(cell) - 1),
                errand_cell_quote(heading, list->arena), errand_cell_quote(sample, list->arena))),
        .about = errand_columns_describe(header, arena_printf(list->arena, "%s %zu", kind, at),
                                         list->arena),
        .is_required = true};
}

static void ask_role(const struct settling *settling, size_t at, const char *sample)
{
    static const struct {
        int role;
        const char *value;
        enum msg label;
    } others[] = {{COLUMN_UNUSED, "none", MSG_ERRAND_LIST_LEAVE_OUT},
                  {ERRAND_NAME, "name", MSG_ERRAND_LIST_NAME},
                  {ERRAND_TOPIC, "topic", MSG_ERRAND_LIST_TOPIC},
                  {ERRAND_FOUND_BY, "found_by", MSG_ERRAND_LIST_FOUND_BY},
                  {COLUMN_OFFICE, "office", MSG_ERRAND_ASK_OFFICE},
                  {COLUMN_PAPER_COPIES, "copies", MSG_ERRAND_ASK_COPIES},
                  {COLUMN_PAPER_FORM, "form", MSG_ERRAND_ASK_FORM},
                  {COLUMN_PAPER_NEED, "need", MSG_ERRAND_ASK_NEED},
                  {COLUMN_UNIT, "unit", MSG_ERRAND_ASK_UNIT},
                  {COLUMN_STATUS, "status", MSG_ERRAND_ASK_STATUS}};
    enum { OTHERS = sizeof others / sizeof others[0], OPTIONS = OTHERS + ERRAND_FACTS, FRONT = 2 };
    struct errand_list *list = settling->list;
    struct errand_column *column = &settling->header->columns[at];
    struct errand_option options[OPTIONS];
    int roles[OPTIONS];
    for (int i = 0; i < OTHERS; i++) {
        int place = i < FRONT ? i : i + ERRAND_FACTS;
        roles[place] = others[i].role;
        options[place] = (struct errand_option){others[i].value, say(list, others[i].label)};
    }
    for (enum errand_fact fact = 0; fact < ERRAND_FACTS; fact++) {
        roles[FRONT + fact] = (int)fact;
        options[FRONT + fact] =
            (struct errand_option){errands_name_key(fact), errands_label_fact(fact, list->lang)};
    }
    struct list_question question =
        make_question(settling, at, "column", MSG_ERRAND_LIST_ASK_COLUMN, sample);
    /* The question is identified by the heading, so that its answer also applies to the next
     * imported list, wherever the column is there. */
    if (column->role == COLUMN_UNKNOWN && column->heading[0] != '\0') {
        question.about = errand_cell_fold(column->heading, list->arena);
    }
    int chosen = errand_list_pose(list, question, options, OPTIONS);
    int role = chosen != ERRAND_UNANSWERED ? roles[chosen] : COLUMN_UNKNOWN;
    column->is_answered = role != column->role;
    column->role = role;
}

static void settle_role(const struct settling *settling, size_t at)
{
    const struct errand_header *header = settling->header;
    struct errand_column *column = &settling->header->columns[at];
    struct column_survey found = survey(settling, at);
    int role = column->role;
    if ((found.cells == 0 && role >= COLUMN_KIND) ||
        ((role == COLUMN_KIND || role == ERRAND_TOPIC) && 2 * found.legal_kinds > found.cells)) {
        column->role = COLUMN_UNUSED;
        return;
    }
    if (found.cells == 0 || (role != COLUMN_UNKNOWN && has_column(header, COLUMN_ID))) {
        return;
    }
    if (found.misfits > 1 && 2 * found.misfits > found.cells) {
        ask_role(settling, at, found.misfit);
    } else if (role == COLUMN_KIND || role == COLUMN_UNKNOWN ||
               (role == ERRAND_TOPIC && errand_header_find_column(header, ERRAND_TOPIC) < at) ||
               (header->sheet->is_column_hidden[at] &&
                errand_role_find_field(role) < ERRAND_FIELDS)) {
        ask_role(settling, at, found.sample);
    }
}

static void ask_unit(const struct settling *settling, size_t at, const char *sample)
{
    static const enum msg units[] = {MSG_ERRAND_LIST_WORKING_DAYS, MSG_ERRAND_LIST_DAYS};
    struct errand_list *list = settling->list;
    const struct errand_option options[] = {{"working_days", say(list, units[0])},
                                            {"days", say(list, units[1])},
                                            {"rows", say(list, MSG_ERRAND_ASK_EACH_ROW)}};
    int chosen = errand_list_pose(
        list, make_question(settling, at, "unit", MSG_ERRAND_LIST_ASK_UNIT, sample), options, 3);
    settling->header->columns[at].unit =
        chosen == 0 || chosen == 1 ? text_get(LANG_ZH, units[chosen]) : "";
}

/* Asks the user once for the whole column about a missing unit or cells that mix several facts,
 * either of which would otherwise flag many rows as doubtful. */
static void settle_texts(const struct settling *settling, size_t at)
{
    constexpr int MIXED_LEAST = 2;
    const struct errand_header *header = settling->header;
    struct errand_column *column = &settling->header->columns[at];
    int role = column->role, field = errand_role_find_field(role);
    if (field >= ERRAND_FACTS || has_column(header, COLUMN_ID)) {
        return;
    }
    struct column_survey found = survey(settling, at);
    bool has_unit = column->unit[0] != '\0' || (at + 1 < header->sheet->columns &&
                                                header->columns[at + 1].role == COLUMN_UNIT);
    if (field == ERRAND_TAKES && !has_unit && found.numbers > 0 &&
        (role == ERRAND_TAKES || !has_column(header, ERRAND_TAKES))) {
        ask_unit(settling, at, found.number);
    }
    if (found.mixed >= MIXED_LEAST) {
        struct list_question question =
            make_question(settling, at, "mixed", MSG_ERRAND_ASK_MIXED, found.mixture);
        question.is_required = false;
        column->may_be_mixed =
            errand_list_pose_whether(settling->list, question, MSG_ERRAND_ASK_EACH_ROW,
                                     role == ERRAND_PHONE ? MSG_ERRAND_ASK_ONLY_NUMBER
                                                          : MSG_ERRAND_ASK_WHOLE_CELL) == 1;
    }
}

/* ---- the columns together ---- */

/* Uses the first name column as the name of the errand (a government service), and the name columns
 * right after it as parts of that name. A name column after a column of details begins a second
 * table, which is not imported. */
static void settle_names(const struct settling *settling)
{
    struct errand_header *header = settling->header;
    size_t none = header->sheet->columns, name = none, beside = none;
    bool has_facts = false;
    for (size_t at = 0; at < none && beside == none; at++) {
        int field = errand_role_find_field(header->columns[at].role);
        if (field == ERRAND_NAME && has_facts) {
            beside = at;
        } else if (field == ERRAND_NAME) {
            header->columns[at].role = name == none ? ERRAND_NAME : COLUMN_SUBNAME;
            name = name == none ? at : name;
        }
        has_facts = has_facts || (name < none && field < ERRAND_FACTS);
    }
    if (beside == none) {
        return;
    }
    struct errand_list *list = settling->list;
    errand_list_remark(
        list, true,
        errand_header_say_place(list, header,
                                say(list, MSG_ERRAND_LIST_OTHER_TABLE,
                                    sheet_cell_name(header->row, beside, list->arena))));
    for (size_t at = beside - (name < beside - name ? name : 0); at < none; at++) {
        header->columns[at].role = COLUMN_UNUSED;
    }
}

/* If the sheet has a column for a document's form, copies or necessity, each row is taken to
 * describe one required document. */
static void settle_papers(struct errand_header *header)
{
    size_t bring = errand_header_find_column(header, ERRAND_BRING);
    if (bring < header->sheet->columns && !has_column(header, COLUMN_PAPER) &&
        (has_column(header, COLUMN_PAPER_FORM) || has_column(header, COLUMN_PAPER_COPIES) ||
         has_column(header, COLUMN_PAPER_NEED))) {
        header->columns[bring].role = COLUMN_PAPER;
    }
}

static bool needs_label(const struct errand_header *header, size_t at)
{
    const struct errand_column *column = &header->columns[at];
    int role = column->role;
    if (errand_role_find_field(role) >= ERRAND_FACTS || errand_role_describes_paper(role) ||
        column->heading[0] == '\0') {
        return false;
    }
    bool does = column->is_labelled || role >= COLUMN_OFFICE ||
                (role == COLUMN_LEGAL_TAKES && has_column(header, ERRAND_TAKES)) ||
                (role == ERRAND_NOTE && column->is_answered);
    for (size_t k = 0; k < header->sheet->columns; k++) {
        does |= k != at && header->columns[k].role == role && role != ERRAND_NOTE;
    }
    return does;
}

static void name_columns(struct errand_list *list, const struct errand_header *header)
{
    const char *names[SPREADSHEET_COLUMNS_MAX] = {}, *unused[SPREADSHEET_COLUMNS_MAX];
    size_t n = 0, unused_len = 0;
    for (size_t at = 0; at < header->sheet->columns; at++) {
        const struct errand_column *column = &header->columns[at];
        const char *heading = errand_cell_quote(column->heading, list->arena);
        int field = errand_role_find_field(column->role);
        if (field < ERRAND_FIELDS) {
            names[n++] = arena_printf(list->arena, "%s \u2192 %s", heading,
                                      errand_list_label_field(field, list->lang));
        } else if (column->role == COLUMN_UNUSED && heading[0] != '\0') {
            unused[unused_len++] = heading;
        }
    }
    const char *line = text_join(list->arena, list->lang, names, n);
    if (unused_len > 0) {
        line = say(list, MSG_ERRAND_LIST_UNUSED, line,
                   text_join(list->arena, list->lang, unused, unused_len));
    }
    list->columns =
        errand_cell_append(list->columns, errand_header_say_place(list, header, line), list->arena);
}

void errand_columns_settle(struct errand_list *list, struct errand_header *header)
{
    SCOPED_ARENA scratch = {};
    const struct sheet *sheet = header->sheet;
    bool *is_entry = arena_array(list->arena, header->end + 1, sizeof *is_entry);
    for (size_t row = header->first_row; row < header->end; row++, arena_reset(&scratch)) {
        size_t first = 0, n = errand_header_count_texts(sheet, row, &first, &scratch);
        bool is_title = n == 1 && (first == 0 || sheet_cell(sheet, row, first + 1).is_merged);
        is_entry[row] = !is_title && !errand_header_is_repeated(header, row, &scratch);
    }
    const struct settling settling = {list, header, is_entry};
    for (size_t at = 0; at < sheet->columns; at++) {
        settle_role(&settling, at);
    }
    settle_names(&settling);
    settle_papers(header);
    for (size_t at = 0; at < sheet->columns; at++) {
        settle_texts(&settling, at);
        header->columns[at].is_labelled = needs_label(header, at);
    }
    name_columns(list, header);
}
