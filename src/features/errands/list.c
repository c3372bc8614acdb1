/* Goes through the sheets, tables and rows of an imported spreadsheet, and turns the rows into
 * errands (government services). */
#include "features/errands/list.h"

#include <string.h>

#include "base/ascii.h"
#include "base/scope.h"
#include "base/str.h"
#include "base/utf8.h"
#include "core/i18n/msg/errand_import.h"
#include "core/i18n/msg/errands.h"
#include "core/i18n/word_list.h"
#include "features/errands/cells.h"
#include "features/errands/decision.h"
#include "features/errands/reading.h"
#include "features/errands/shape.h"

/* The maximum number of filled cells in a file. It allows a thousand errands with one row for each
 * required document. */
constexpr int CELLS_MOST = 200'000;

/* The facts of an errand for one group of applicants. A list may give one errand several rows, with
 * different facts for each group. */
struct applicant_group {
    const char *facts[ERRAND_FACTS];
    struct applicant_group *next;
};

static bool is_filled(const char *text)
{
    return text != nullptr && text[0] != '\0';
}

/* ---- groups of applicants under one merged name ---- */

static bool names_other_applicants(const struct errand_reading *reading)
{
    bool does = false;
    for (size_t at = 0; at < reading->header->sheet->columns; at++) {
        const char *text = reading->cells[at], *above = reading->above[at];
        does |= reading->header->columns[at].role == ERRAND_WHOM && is_filled(text) &&
                is_filled(above) && !str_equal(text, above);
    }
    return does;
}

static void end_group(struct errand_reading *reading)
{
    struct applicant_group **last = &reading->groups;
    while (*last != nullptr) {
        last = &(*last)->next;
    }
    *last = arena_alloc(reading->list->arena, sizeof **last);
    for (int fact = 0; fact < ERRAND_FACTS; fact++) {
        (*last)->facts[fact] = reading->errand.listed[fact];
        reading->errand.listed[fact] = nullptr;
    }
}

/* Returns one fact of an errand, such as the papers to bring, as one text for all groups of
 * applicants. If the groups differ, each gets a labelled line, so that nobody brings another
 * group's papers. Only the first group is tested for NULL, as all groups have the same columns. */
static const char *join_groups(const struct errand_reading *reading, enum errand_fact fact)
{
    const char *shared = reading->groups->facts[fact], *lines = nullptr;
    bool differs = false;
    for (const struct applicant_group *one = reading->groups; shared != nullptr && one != nullptr;
         one = one->next) {
        const char *text = one->facts[fact], *line = one->facts[ERRAND_WHOM];
        differs |= !str_equal(text, shared) && (text[0] != '\0' || fact == ERRAND_BRING);
        if (fact != ERRAND_WHOM) {
            line = ERRAND_WRITE(reading, MSG_ERRAND_LIST_LABELLED,
                                errand_facts_join_lines(reading, line),
                                text[0] != '\0' ? errand_facts_join_lines(reading, text)
                                                : text_get(LANG_ZH, MSG_ERRANDS_UNSTATED));
        }
        lines = errand_cell_append(lines, line, reading->list->arena);
    }
    return differs ? lines : shared;
}

static void fold_groups(struct errand_reading *reading)
{
    if (reading->groups != nullptr) {
        end_group(reading);
        for (enum errand_fact fact = 0; fact < ERRAND_FACTS; fact++) {
            reading->errand.listed[fact] = join_groups(reading, fact);
        }
        reading->groups = nullptr;
    }
}

/* ---- errands ---- */

/* Returns whether this cell shows that its row is an errand of its own, although the row's name is
 * blank or the same as above. A continuation row adds only a note or one required document. */
static bool sets_apart(const struct errand_reading *reading, size_t at, bool has_name)
{
    const char *text = reading->cells[at], *above = reading->above[at];
    int role = reading->header->columns[at].role, field = errand_role_find_field(role);
    if (!is_filled(text) || (above != nullptr && str_equal(text, above))) {
        return false;
    }
    if (role == COLUMN_SERIAL) {
        return !has_name || errand_header_find_column(reading->header, COLUMN_PAPER) ==
                                reading->header->sheet->columns;
    }
    if (role == ERRAND_BRING) {
        struct arena *arena = reading->list->arena;
        return strchr(errand_cell_split_papers(text, arena), '\n') != nullptr ||
               (has_name && above != nullptr &&
                strchr(errand_cell_split_papers(above, arena), '\n') != nullptr);
    }
    return role == COLUMN_STATUS ||
           (field != ERRAND_BRING && field != ERRAND_NOTE && field < ERRAND_FIELDS);
}

static bool continues(const struct errand_reading *reading, const char *name)
{
    const struct errand_header *header = reading->header;
    const char *last = reading->errand.listed[ERRAND_NAME];
    size_t name_at = errand_header_find_column(header, ERRAND_NAME);
    if (last == nullptr || (name[0] != '\0' && !str_equal(name, last))) {
        return false;
    }
    bool is_merged = name[0] != '\0' && sheet_cell(header->sheet, reading->row, name_at).is_merged;
    for (size_t at = 0; !is_merged && at < header->sheet->columns; at++) {
        if (sets_apart(reading, at, name[0] != '\0')) {
            return false;
        }
    }
    return true;
}

static const char *get_listed(const struct errand_row *row, int field)
{
    return row->listed[field] != nullptr ? row->listed[field] : "";
}

static void doubt_namesake(const struct errand_list *list, struct errand_row *row,
                           const struct errand_row *other)
{
    if (row->id[0] == '\0' && row->doubts[ERRAND_FIELDS] == nullptr) {
        row->doubts[ERRAND_FIELDS] = say(list, MSG_ERRAND_LIST_SAME_NAME, other->place);
    }
}

/* Returns whether the errand just read has the same name and details as an earlier one. If only the
 * name is the same, either may be outdated, so both are flagged as doubtful. */
static bool is_repetition(struct errand_reading *reading)
{
    struct errand_list *list = reading->list;
    struct errand_row *errand = &reading->errand;
    const char *name = errand->listed[ERRAND_NAME];
    if (errand->is_withdrawn || name[0] == '\0') {
        return false;
    }
    const json_t *place = json_object_get(reading->names, name);
    struct errand_row *twin = place != nullptr ? &list->rows[json_integer_value(place)] : nullptr;
    bool is_same = twin != nullptr;
    for (int field = 0; is_same && field < ERRAND_FACTS; field++) {
        is_same = str_equal(get_listed(twin, field), get_listed(errand, field));
    }
    if (is_same) {
        errand_list_remark(list, false,
                           say(list, MSG_ERRAND_LIST_REPEATS, errand->place, twin->place));
        return true;
    }
    if (twin != nullptr) {
        errand->repetition = twin->repetition + 1;
        doubt_namesake(list, errand, twin);
        doubt_namesake(list, twin, errand);
    }
    json_object_set_new(reading->names, name, json_integer((json_int_t)list->n));
    return false;
}

static void end_errand(struct errand_reading *reading)
{
    struct errand_list *list = reading->list;
    struct errand_row *errand = &reading->errand;
    if (errand->listed[ERRAND_NAME] == nullptr) {
        return;
    }
    fold_groups(reading);
    const char *topic = errand->listed[ERRAND_TOPIC], *words = errand->listed[ERRAND_FOUND_BY];
    topic = is_filled(topic) ? errand_cell_join(topic, list->arena) : reading->lines.topic;
    errand->listed[ERRAND_TOPIC] = is_filled(topic) ? topic : nullptr;
    errand->listed[ERRAND_FOUND_BY] =
        is_filled(words) ? errand_cell_tidy(words, false, list->arena) : nullptr;
    if (reading->is_bare && errand->id[0] == '\0') {
        errand_facts_doubt(reading, ERRAND_FIELDS, say(list, MSG_ERRAND_LIST_IS_BARE));
        /* The row has only a name and may be a section title, so stop applying the previous title
         * to the rows below it. */
        reading->lines.topic = reading->lines.topic_row > 0 ? nullptr : reading->lines.topic;
    }
    if (!is_repetition(reading)) {
        list->rows[list->n++] = *errand;
    }
    *errand = (struct errand_row){};
}

static void begin_errand(struct errand_reading *reading, const char *name)
{
    struct errand_list *list = reading->list;
    reading->errand = (struct errand_row){
        .place = errand_header_say_place(list, reading->header,
                                         say(list, MSG_ERRAND_LIST_ROW, reading->row + 1)),
        .key = arena_printf(list->arena, "%zu.%zu", reading->header->number, reading->row),
        .id = errand_facts_get_cell(reading, COLUMN_ID),
        .listed[ERRAND_NAME] = name};
}

/* Keeps the row's texts for the rows below it, and for the preview. */
static void keep_cells(struct errand_reading *reading, bool is_first_row)
{
    constexpr int SHOWN_BYTES_MOST = 12'000;
    struct errand_list *list = reading->list;
    const struct errand_header *header = reading->header;
    const char **shown = &reading->errand.cells;
    for (size_t at = 0; at < header->sheet->columns; at++) {
        const char *text = reading->cells[at], *above = reading->above[at];
        const char *own = sheet_cell(header->sheet, reading->row, at).text;
        const struct errand_column *column = &header->columns[at];
        bool is_new = is_filled(text) && (above == nullptr || !str_equal(text, above));
        if (own[0] != '\0' &&
            (is_first_row || is_new || errand_role_describes_paper(column->role)) &&
            (*shown == nullptr || strlen(*shown) < SHOWN_BYTES_MOST)) {
            const char *line =
                say(list, MSG_ERRAND_LIST_LABELLED, column->heading,
                    column->role == COLUMN_UNUSED ? errand_cell_quote(own, list->arena) : own);
            *shown = *shown != nullptr ? arena_printf(list->arena, "%s\n%s", *shown, line) : line;
        }
        reading->is_above_partial[at] =
            !is_first_row && (reading->is_above_partial[at] || (is_new && is_filled(above))) &&
            (column->role == ERRAND_BRING || column->role == COLUMN_PAPER);
        if (is_first_row || is_filled(text)) {
            reading->above[at] = text;
        }
    }
}

/* Returns whether the serial number marks the row as a sub-item of the last top-level row, as (1),
 * a circled digit or 2.1 do. A spreadsheet program turns (1) into -1. */
static bool is_part(const struct errand_reading *reading, const char *serial)
{
    const char *parent = reading->parent.serial;
    if (parent == nullptr || serial[0] == '\0') {
        return false;
    }
    const char *rest = serial + (str_starts(serial, parent) ? strlen(parent) : 0);
    return serial[0] == '(' || errand_shape_is_circled(serial) ||
           ((rest[0] == '.' || rest[0] == '-') && rest[1] > '0' && rest[1] <= '9');
}

/* Begins a new errand and ends the previous one, unless the previous row only gives the common name
 * of the parts that begin here. */
static void begin_entry(struct errand_reading *reading, const char *name, const char *serial)
{
    struct errand_list *list = reading->list;
    const struct errand_parent *parent = &reading->parent;
    bool is_a_part = is_part(reading, serial);
    if (is_a_part && parent->is_heading && reading->is_bare &&
        str_equal(get_listed(&reading->errand, ERRAND_NAME), parent->name)) {
        reading->errand = (struct errand_row){};
    }
    end_errand(reading);
    begin_errand(reading, name);
    if (is_a_part && parent->is_heading) {
        reading->errand.marks = parent->marks;
    } else if (is_a_part && strstr(name, parent->name) == nullptr) {
        size_t at = errand_header_find_column(reading->header, COLUMN_SERIAL);
        errand_facts_doubt(reading, ERRAND_NAME,
                           say(list, MSG_ERRAND_DOUBT_PART,
                               sheet_cell_name(reading->row, at, list->arena), serial));
    } else if (word_list_has(MSG_ERRAND_SIGNS_STEPS, name)) {
        errand_facts_doubt(reading, ERRAND_NAME, say(list, MSG_ERRAND_DOUBT_STEP, name));
    }
}

static void read_entry(struct errand_reading *reading)
{
    errand_facts_read_cells(reading);
    const char *name = errand_facts_read_name(reading);
    const char *serial =
        errand_cell_fold(errand_facts_get_cell(reading, COLUMN_SERIAL), reading->list->arena);
    if (name[0] != '\0' && is_part(reading, serial) && reading->parent.is_heading) {
        name = errand_facts_join_names(reading, reading->parent.name, name);
    }
    bool is_first_row = !continues(reading, name);
    if (is_first_row) {
        begin_entry(reading, name, serial);
    } else if (names_other_applicants(reading)) {
        end_group(reading);
    }
    size_t texts = 0;
    for (size_t at = 0; at < reading->header->sheet->columns; at++) {
        int role = reading->header->columns[at].role;
        texts += is_filled(reading->cells[at]) && role != COLUMN_SERIAL && role != ERRAND_NAME;
    }
    reading->is_bare = is_first_row && texts == 0;
    errand_facts_add(reading, is_first_row);
    keep_cells(reading, is_first_row);
    if (is_first_row && !is_part(reading, serial)) {
        size_t digits = ascii_count_digits(serial);
        bool is_plain = digits > 0 && (serial[digits] == '\0' || str_equal(serial + digits, ".0"));
        reading->parent = (struct errand_parent){
            .serial = is_plain ? arena_strndup(reading->list->arena, serial, digits) : nullptr,
            .name = name,
            .marks = reading->errand.marks,
            .is_heading = reading->is_bare && !errand_row_has_doubt(&reading->errand)};
    }
}

/* ---- tables ---- */

/* Reads the errands of one table. Returns NULL, or a message that says why the table cannot be
 * read. */
static const char *read_table(struct errand_reading *reading, struct errand_header *header)
{
    SCOPED_ARENA scratch = {};
    struct errand_list *list = reading->list;
    size_t open = list->open, first = 0;
    errand_columns_settle(list, header);
    if (errand_header_find_column(header, ERRAND_NAME) == header->sheet->columns) {
        (void)errand_header_count_texts(header->sheet, header->row, &first, &scratch);
        return list->open > open ? nullptr
                                 : errand_header_say_cell(list, header, MSG_ERRAND_REFUSAL_NO_NAMES,
                                                          header->row, first);
    }
    memset((void *)reading->above, 0, sizeof reading->above);
    memset(reading->is_above_partial, 0, sizeof reading->is_above_partial);
    reading->parent = (struct errand_parent){};
    reading->fills_blanks = reading->fills_names = (struct late_answer){};
    for (reading->row = header->first_row; reading->row < header->end && list->n <= ERRAND_LIST_MAX;
         reading->row++, arena_reset(&scratch)) {
        if (errand_header_count_texts(header->sheet, reading->row, &first, &scratch) == 0 ||
            errand_header_is_repeated(header, reading->row, &scratch)) {
            continue;
        }
        if (errand_lines_has_row(reading)) {
            /* An errand continues below a row that holds a page number, but a new section title
             * ends it. */
            const char *topic = reading->lines.topic;
            errand_lines_read(reading);
            const char *next = reading->lines.topic;
            if (next != topic) {
                reading->lines.topic = topic;
                end_errand(reading);
                reading->lines.topic = next;
                reading->parent = (struct errand_parent){};
            }
        } else {
            read_entry(reading);
        }
    }
    end_errand(reading);
    return nullptr;
}

/* ---- sheets ---- */

struct book_reading {
    struct errand_list *list;
    json_t *names;
    const char *refusal; /* The reason why the first refused sheet was refused, or NULL. */
};

static void refuse(struct book_reading *book, const char *why)
{
    book->refusal = book->refusal != nullptr ? book->refusal : why;
    errand_list_remark(book->list, true, say(book->list, MSG_ERRAND_REFUSAL_SHEET, why));
}

/* Returns whether to import the sheet. The user is asked if the sheet, or some unknown part of it,
 * may be out of use. */
static bool is_wanted(struct errand_list *list, const struct errand_header *header)
{
    const struct sheet *sheet = header->sheet;
    const char *word = errand_cell_fold(sheet->name, list->arena), *text = nullptr;
    if (word_list_find(MSG_ERRAND_SIGNS_WITHDRAWN, word) != nullptr ||
        word_list_find(MSG_ERRAND_SIGNS_STOPS, word) != nullptr ||
        word_list_find(MSG_ERRAND_SIGNS_UNSETTLED, word) != nullptr) {
        text = say(list, MSG_ERRAND_ASK_SHEET, sheet->name);
    } else if (sheet->struck_by_rule != nullptr) {
        text = errand_header_say_place(list, header, say(list, MSG_ERRAND_ASK_STRUCK_BY_RULE));
    }
    const struct list_question question = {.id = arena_printf(list->arena, "sheet.%s", header->key),
                                           .text = text,
                                           .is_required = true};
    return text == nullptr || errand_list_pose_whether(list, question, MSG_ERRAND_LIST_LEAVE_OUT,
                                                       MSG_ERRAND_ASK_LOAD_SHEET) == 1;
}

static const char *find_sheet_topic(const struct sheet *sheet, struct arena *arena)
{
    const char *word = errand_cell_fold(sheet->name, arena);
    return word_list_measure_start(MSG_ERRAND_WORDS_SHEET, word) == 0 &&
                   strpbrk(word, "0123456789") == nullptr &&
                   utf8_count(sheet->name) <= ERRAND_TOPIC_MAX
               ? errand_cell_join(sheet->name, arena)
               : nullptr;
}

static void read_tables(struct book_reading *book, struct errand_reading *reading,
                        struct errand_header *header)
{
    struct errand_list *list = book->list;
    const struct sheet *sheet = header->sheet;
    for (reading->row = 0; reading->row < header->row; reading->row++) {
        errand_lines_read(reading);
    }
    while (reading->lines.unexplained <= ERRAND_LINES_MOST) {
        const char *why = read_table(reading, header);
        if (why != nullptr) {
            refuse(book, why);
        }
        if (header->end >= sheet->rows || list->n > ERRAND_LIST_MAX) {
            break;
        }
        /* Only a title just above the next table is about that table. */
        if (reading->lines.topic_row > 0 && reading->lines.topic_row + 2 < header->end) {
            reading->lines.topic = nullptr;
        }
        header->key = arena_printf(list->arena, "%zu-%zu", header->number, header->end);
        errand_header_read(header, header->end, list->arena);
    }
}

static void read_sheet(struct book_reading *book, struct errand_header *header, bool is_a_topic)
{
    struct errand_list *list = book->list;
    const struct sheet *sheet = header->sheet;
    const struct errand_list before = *list;
    if (!is_wanted(list, header)) {
        return;
    }
    struct errand_reading reading = {
        .list = list,
        .header = header,
        .first_errand = list->n,
        .names = book->names,
        .lines.topic = is_a_topic ? find_sheet_topic(sheet, list->arena) : nullptr};
    read_tables(book, &reading, header);
    errand_lines_finish(&reading);
    if (reading.lines.unexplained > ERRAND_LINES_MOST) {
        /* The sheet has too many rows that were not understood, so remove the errands and questions
         * that it added. */
        *list = before;
        if (list->last_note != nullptr) {
            list->last_note->next = nullptr;
        }
        json_object_clear(book->names);
        for (size_t i = 0; i < list->n; i++) {
            json_object_set_new(book->names, list->rows[i].listed[ERRAND_NAME],
                                json_integer((json_int_t)i));
        }
        refuse(book, errand_header_say_cell(list, header, MSG_ERRAND_REFUSAL_LINES,
                                            reading.lines.first_row, reading.lines.first_at));
    } else if (sheet->unsaved > 0) {
        errand_list_remark(
            list, true,
            errand_header_say_place(list, header,
                                    say(list, MSG_ERRAND_LIST_UNSAVED, sheet->unsaved_at)));
    }
}

static size_t count_cells(const struct workbook *book)
{
    size_t n = 0;
    for (const struct sheet *sheet = book->sheets; sheet < book->sheets + book->n; sheet++) {
        for (size_t i = 0; i < sheet->rows * sheet->columns; i++) {
            n += sheet->cells[i].text != nullptr;
        }
    }
    return n;
}

/* Finds each sheet's header, or else puts the reason for refusing the sheet into `refusals`.
 * Returns how many sheets have a header. */
static size_t find_headers(const struct errand_list *list, const struct workbook *book,
                           struct errand_header *headers, const char **refusals, bool takes_unknown)
{
    size_t n = 0;
    for (size_t i = 0; i < book->n; i++) {
        headers[i] = (struct errand_header){
            .sheet = &book->sheets[i], .number = i, .key = text_number(list->arena, (int64_t)i)};
        if (book->sheets[i].rows > 0) {
            refusals[i] = errand_header_find(list, &headers[i], takes_unknown);
            n += refusals[i] == nullptr;
        }
    }
    return n;
}

static const char *find_failure(const struct book_reading *book)
{
    const struct errand_list *list = book->list;
    if (list->n > ERRAND_LIST_MAX) {
        return say(list, MSG_ERRAND_LIST_TOO_MANY, ERRAND_LIST_MAX);
    }
    if (list->n > 0 || list->open > 0) {
        return nullptr;
    }
    return book->refusal != nullptr ? say(list, MSG_ERRAND_REFUSAL_FILE, book->refusal)
                                    : say(list, MSG_ERRAND_LIST_EMPTY);
}

void errand_list_read(struct errand_list *list, const struct workbook *book)
{
    if (count_cells(book) > CELLS_MOST) {
        list->failure = say(list, MSG_ERRAND_REFUSAL_TOO_MANY_ROWS, ERRAND_LIST_MAX);
        return;
    }
    json_auto_t *names = json_object();
    struct book_reading reading = {.list = list, .names = names};
    struct errand_header *headers = arena_array(list->arena, book->n + 1, sizeof *headers);
    const char **refusals = (const char **)arena_array(list->arena, book->n + 1, sizeof *refusals);
    size_t tables = find_headers(list, book, headers, refusals, false);
    tables = tables > 0 ? tables : find_headers(list, book, headers, refusals, true);
    list->rows = arena_array(list->arena, ERRAND_LIST_MAX + 3, sizeof *list->rows);
    for (size_t i = 0; i < book->n && list->n <= ERRAND_LIST_MAX; i++) {
        const struct sheet *sheet = &book->sheets[i];
        if (sheet->is_hidden) {
            errand_list_remark(list, false, say(list, MSG_ERRAND_LIST_SHEET_HIDDEN, sheet->name));
        } else if (sheet->is_too_wide) {
            refuse(&reading, errand_header_say_place(
                                 list, &headers[i],
                                 say(list, MSG_ERRAND_REFUSAL_TOO_WIDE, SPREADSHEET_COLUMNS_MAX)));
        } else if (refusals[i] != nullptr) {
            refuse(&reading, refusals[i]);
        } else if (sheet->rows > 0) {
            read_sheet(&reading, &headers[i], tables > 1);
        }
    }
    for (size_t i = 0; i < list->n; i++) {
        errand_row_correct(list, &list->rows[i]);
    }
    list->failure = find_failure(&reading);
}
