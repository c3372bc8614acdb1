/* Reads an imported spreadsheet of errands (procedures such as applying for a permit), turning the
 * rows below each sheet's header into errands. */
#include "features/errands/list.h"

#include <string.h>

#include "base/ascii.h"
#include "base/str.h"
#include "base/utf8.h"
#include "core/i18n/msg/errands.h"
#include "core/i18n/word_list.h"
#include "features/errands/cells.h"
#include "features/errands/header.h"

#define DIGITS "0123456789"
/* Formats a text that will be stored in an imported errand. Errands are stored in Chinese, whatever
 * the language in which the user sees the import's preview. */
#define WRITE(reading, ...) text_fmt((reading)->list->arena, LANG_ZH, __VA_ARGS__)

constexpr int SECTION_MOST = 16;
constexpr int SHORT_SUBNAME_MOST = 4;

/* The facts of an errand (what to bring, where to go and so on) for one group of applicants. A
 * spreadsheet may list one errand in several rows, with different facts for each group. */
struct applicant_group {
    const char *facts[ERRAND_FACTS];
    struct applicant_group *next;
};

struct sheet_reading {
    struct errand_list *list;
    const struct errand_header *header;
    size_t row;
    const char *topic; /* The topic from the sheet's name or the section's title, or NULL. */
    const char *hours; /* The opening hours from a note above or below the table, or NULL. */
    /* `cells` has each column's text in the current row. `above` has its text in the errand read
     * last, to which ditto marks and blank cells may refer. */
    const char *cells[SPREADSHEET_COLUMNS_MAX], *above[SPREADSHEET_COLUMNS_MAX];
    /* The user's answer to whether blank cells in this sheet stand for the text above them: 1 for
     * yes, 0 for no, and -1 until the user has been asked. */
    int fills_blanks;
    const char *fault; /* why the errand that is being read cannot be loaded, or NULL */
    const char *doubt; /* why the user must confirm the errand being read, or NULL */
    bool is_alone;     /* Only one cell of the current row is filled. */
    bool is_bare;      /* The errand being read has only one row, with one filled cell. */
    struct errand_row errand;
    /* If the errand's rows differ by group of applicants, this lists the groups already read. The
     * facts of the group being read are in `errand.fields`. */
    struct applicant_group *groups;
    size_t errand_row;
    json_t *names; /* Maps an errand's name to its latest index in `list->rows`. */
};

static const char *say_row(const struct sheet_reading *reading)
{
    return errand_header_say_place(
        reading->list, reading->header,
        ERRAND_SAY(reading->list, MSG_ERRAND_LIST_ROW,
                   text_number(reading->list->arena, (int64_t)reading->row + 1)));
}

static const char *get_cell(const struct sheet_reading *reading, const char *const *cells, int role)
{
    size_t at = errand_header_find_column(reading->header, role);
    return at < reading->header->sheet->columns && cells[at] != nullptr ? cells[at] : "";
}

static bool says(const struct sheet_reading *reading, enum msg words, const char *text)
{
    return word_list_has(words, errand_cell_fold(text, reading->list->arena));
}

/* ---- rows that are no errands ---- */

/* If a note in the spreadsheet mentions opening hours, stores them in `reading->hours` for errands
 * that have none. The hours are the text from a word for "hours" to the end of the sentence, and
 * must contain a digit. */
static void note_hours(struct sheet_reading *reading, const char *text)
{
    const char *from = word_list_find(MSG_ERRAND_WORDS_HOURS, text);
    if (from == nullptr) {
        return;
    }
    from += word_list_measure_start(MSG_ERRAND_WORDS_HOURS, from);
    from += strspn(from, " ");
    const char *end = word_list_find(MSG_ERRAND_WORDS_HOURS_END, from);
    size_t len = end != nullptr ? (size_t)(end - from) : strlen(from);
    char *hours = arena_strndup(reading->list->arena, from,
                                len < strcspn(from, "\n") ? len : strcspn(from, "\n"));
    hours[strlen(hours) - word_list_measure_end(MSG_ERRAND_WORDS_COMMAS, hours)] = '\0';
    reading->hours = strpbrk(hours, DIGITS) != nullptr ? hours : reading->hours;
}

/* Returns true if the current row is not an errand, but an empty row, a repeated header, a
 * section's title or a note. A title becomes the topic of the errands below it, and a note is
 * reported to the user. */
static bool take_aside(struct sheet_reading *reading)
{
    struct errand_list *list = reading->list;
    const struct sheet *sheet = reading->header->sheet;
    size_t name = errand_header_find_column(reading->header, ERRAND_NAME), first = 0, width = 0;
    bool is_alone = true;
    while (first < sheet->columns && sheet_cell(sheet, reading->row, first).text[0] == '\0') {
        first++;
    }
    const char *text = sheet_cell(sheet, reading->row, first).text;
    for (size_t at = first; at < sheet->columns; at++) {
        struct cell cell = sheet_cell(sheet, reading->row, at);
        width += str_equal(cell.text, text) && (at == first || cell.is_merged);
        is_alone = is_alone && (cell.text[0] == '\0' || at < first + width);
    }
    int role = first < sheet->columns ? reading->header->columns[first].role : COLUMN_UNUSED;
    if (errand_header_is_empty_row(sheet, reading->row, list->arena) ||
        (is_alone && text[ascii_count_digits(text)] == '\0') ||
        errand_header_read_role(sheet_cell(sheet, reading->row, name).text, list->arena) ==
            ERRAND_NAME) {
        return true;
    }
    const char *folded = errand_cell_fold(text, list->arena);
    bool is_note = word_list_has(MSG_ERRAND_WORDS_FOOT,
                                 arena_strndup(list->arena, folded, strcspn(folded, ":(" DIGITS)));
    bool is_title =
        width > 2 || role == COLUMN_SERIAL ||
        (sheet->columns > 1 && word_list_measure_start(MSG_ERRAND_WORDS_ORDINALS, text) > 0 &&
         (role == ERRAND_NAME || role == ERRAND_TOPIC));
    reading->is_alone = is_alone;
    if (!is_note && !(is_alone && is_title)) {
        return false;
    }
    if (!is_note && utf8_count(text) <= SECTION_MOST) {
        text = errand_cell_join(text, list->arena);
        reading->topic = text + word_list_measure_start(MSG_ERRAND_WORDS_ORDINALS, text);
    } else {
        note_hours(reading, text);
        errand_list_remark(list, false,
                           ERRAND_SAY(list, MSG_ERRAND_LIST_IS_NOTE, say_row(reading),
                                      errand_cell_quote(text, list->arena)));
    }
    return true;
}

/* ---- cells ---- */

static void find_fault(struct sheet_reading *reading, enum msg fault, size_t at)
{
    if (reading->fault == nullptr) {
        reading->fault = ERRAND_SAY(reading->list, fault, reading->header->columns[at].heading,
                                    sheet_cell_name(reading->row, at, reading->list->arena));
    }
}

/* Copies the row's texts into `cells`. A ditto mark is replaced by the text above it, and a mark
 * for "not stated", such as a dash, by "". */
static void read_cells(struct sheet_reading *reading)
{
    for (size_t at = 0; at < reading->header->sheet->columns; at++) {
        const char *text = sheet_cell(reading->header->sheet, reading->row, at).text;
        reading->cells[at] = says(reading, MSG_ERRAND_WORDS_DITTO, text)      ? reading->above[at]
                             : says(reading, MSG_ERRAND_WORDS_UNSTATED, text) ? ""
                                                                              : text;
    }
}

/* Returns the cell's text. If the text looks damaged, sets `reading->fault`, which rejects the
 * errand, or `reading->doubt`, which asks the user. Spreadsheet programs alter texts that they
 * mistake for numbers, dates or formulas. */
static const char *check_cell(struct sheet_reading *reading, size_t at)
{
    constexpr int LANDLINE_WITHOUT_ZERO = 10;
    struct cell cell = sheet_cell(reading->header->sheet, reading->row, at);
    const char *text = reading->cells[at];
    size_t zeros = 0;
    if (text == nullptr) {
        find_fault(reading, MSG_ERRAND_LIST_NOTHING_ABOVE, at);
        return "";
    }
    text = spreadsheet_digits(text, reading->list->arena, &zeros);
    bool is_phone = reading->header->columns[at].role == ERRAND_PHONE;
    if (cell.is_date || zeros > 0 || says(reading, MSG_ERRAND_WORDS_ERRORS, text)) {
        find_fault(reading, MSG_ERRAND_LIST_SPOILT, at);
    } else if (cell.has_struck || cell.is_hidden) {
        reading->doubt = text_get(reading->list->lang, MSG_ERRAND_LIST_IS_STRUCK);
    } else if (is_phone && ascii_count_digits(text) == strlen(text) &&
               strlen(text) >= LANDLINE_WITHOUT_ZERO && strchr("01", text[0]) == nullptr &&
               !str_starts(text, "400") && !str_starts(text, "800")) {
        reading->doubt = ERRAND_SAY(reading->list, MSG_ERRAND_LIST_LACKS_ZERO, text);
    }
    return text;
}

static const char *word_paper(struct sheet_reading *reading, const char *paper)
{
    struct arena *arena = reading->list->arena;
    const char *copies = spreadsheet_digits(get_cell(reading, reading->cells, COLUMN_PAPER_COPIES),
                                            arena, &(size_t){});
    const char *need = get_cell(reading, reading->cells, COLUMN_PAPER_NEED);
    const char *all[] = {get_cell(reading, reading->cells, COLUMN_PAPER_FORM),
                         str_equal(copies, "0") ? ""
                         : copies[0] != '\0' && copies[ascii_count_digits(copies)] == '\0'
                             ? WRITE(reading, MSG_ERRAND_LIST_COPIES, copies)
                             : copies,
                         says(reading, MSG_ERRAND_WORDS_YES, need) ? ""
                         : says(reading, MSG_ERRAND_WORDS_NO, need)
                             ? text_get(LANG_ZH, MSG_ERRAND_LIST_OPTIONAL)
                             : need};
    const char *details = "";
    for (size_t i = 0; i < sizeof all / sizeof all[0]; i++) {
        details = all[i][0] == '\0' || details[0] == '\0'
                      ? arena_printf(arena, "%s%s", details, all[i])
                      : WRITE(reading, MSG_ERRAND_LIST_AND, details, all[i]);
    }
    return errand_cell_join(
        details[0] != '\0' ? WRITE(reading, MSG_ERRAND_LIST_WITH, paper, details) : paper, arena);
}

/* Returns the wording with which a non-blank spreadsheet cell is stored in the errand. For example,
 * "no" in the fee column becomes the phrase for "no fee", and a bare number gets the column's
 * unit. */
static const char *word_cell(struct sheet_reading *reading, size_t at, const char *text)
{
    const struct errand_column *column = &reading->header->columns[at];
    bool is_no = says(reading, MSG_ERRAND_WORDS_NO, text),
         is_yes = says(reading, MSG_ERRAND_WORDS_YES, text);
    if (column->role == ERRAND_BRING || column->role == COLUMN_PAPER) {
        return is_no ? text_get(LANG_ZH, MSG_ERRAND_LIST_NO_PAPERS)
               : column->role == COLUMN_PAPER
                   ? word_paper(reading, text)
                   : errand_cell_split_papers(text, reading->list->arena);
    }
    if (column->role == ERRAND_COST && (is_no || is_yes || str_equal(text, "0"))) {
        return text_get(LANG_ZH, is_yes ? MSG_ERRAND_LIST_HAS_FEE : MSG_ERRAND_LIST_NO_FEE);
    }
    if (is_no || (column->role > COLUMN_PAPER && column->role <= COLUMN_PAPER_NEED)) {
        return "";
    }
    if (column->role == COLUMN_LEVEL && is_yes) {
        return WRITE(reading, MSG_ERRAND_LIST_HANDLES, column->heading);
    }
    if (text[strspn(text, DIGITS ".")] == '\0') {
        text = arena_printf(reading->list->arena, "%s%s", text, column->unit);
    }
    bool is_one_of_several = false;
    for (size_t k = 0; column->role == ERRAND_TAKES && k < reading->header->sheet->columns; k++) {
        is_one_of_several |= k != at && reading->header->columns[k].role == ERRAND_TAKES;
    }
    return column->role >= COLUMN_OFFICE || is_one_of_several
               ? WRITE(reading, MSG_ERRAND_LIST_LABELLED, column->heading, text)
               : text;
}

/* Returns whether this cell is blank and stands for the text above it. The user is asked once for
 * each sheet, because a blank may mean "nothing", but merged cells are also blank in a CSV file,
 * and some authors leave out repeated values. */
static bool fills_blank(struct sheet_reading *reading, size_t at)
{
    const struct errand_header *header = reading->header;
    struct errand_list *list = reading->list;
    if (reading->above[at] == nullptr || reading->above[at][0] == '\0' ||
        sheet_cell(header->sheet, reading->row, at).text[0] != '\0' ||
        errand_header_find_column(header, COLUMN_ID) < header->sheet->columns) {
        return false;
    }
    if (reading->fills_blanks < 0) {
        reading->fills_blanks =
            errand_list_ask_whether(list, arena_printf(list->arena, "blanks.%zu", header->number),
                                    ERRAND_SAY(list, MSG_ERRAND_LIST_ASK_BLANKS, say_row(reading),
                                               header->columns[at].heading,
                                               errand_cell_quote(reading->above[at], list->arena)),
                                    MSG_ERRAND_LIST_BLANKS_STAY, MSG_ERRAND_LIST_BLANKS_REPEAT);
    }
    return reading->fills_blanks;
}

/* Appends a line to the text of an errand's field. The phrase "no papers needed" is dropped if the
 * field also gets any other line, since that line names a paper to bring. */
static const char *add_line(const char *text, const char *line, struct arena *arena)
{
    const char *none = text_get(LANG_ZH, MSG_ERRAND_LIST_NO_PAPERS);
    if (text != nullptr && text[0] != '\0' && line[0] != '\0') {
        line = str_equal(line, none) ? text : line;
        text = str_equal(text, none) ? line : text;
    }
    return errand_cell_append(text, line, arena);
}

/* Adds the row's cells to the errand's fields. Several columns can feed one field, so they are
 * taken in the order of their role constants and not of the sheet: for example, the office is
 * appended after the address, and the steps after the note. */
static void add_cells(struct sheet_reading *reading, bool is_first_row)
{
    const struct errand_header *header = reading->header;
    for (int role = 0; role < COLUMN_SERIAL; role++) {
        const char **field = &reading->errand.fields[errand_header_find_field(role)];
        bool may_repeat = role == ERRAND_TOPIC || role == ERRAND_WHERE || role == ERRAND_WHEN ||
                          role == ERRAND_PHONE || role == COLUMN_OFFICE;
        for (size_t at = 0; at < header->sheet->columns; at++) {
            if (header->columns[at].role != role) {
                continue;
            }
            if (is_first_row && may_repeat && fills_blank(reading, at)) {
                reading->cells[at] = reading->above[at];
            }
            const char *text = check_cell(reading, at);
            if (role != ERRAND_NAME && role != COLUMN_SUBNAME) {
                *field = add_line(*field, text[0] != '\0' ? word_cell(reading, at, text) : "",
                                  reading->list->arena);
            }
        }
    }
}

/* ---- groups of applicants under one merged name ---- */

static bool names_other_applicants(const struct sheet_reading *reading)
{
    bool does = false;
    for (size_t at = 0; at < reading->header->sheet->columns; at++) {
        const char *text = reading->cells[at], *above = reading->above[at];
        does |= reading->header->columns[at].role == ERRAND_WHOM && text != nullptr &&
                above != nullptr && text[0] != '\0' && above[0] != '\0' && !str_equal(text, above);
    }
    return does;
}

static void end_group(struct sheet_reading *reading)
{
    struct applicant_group **last = &reading->groups;
    while (*last != nullptr) {
        last = &(*last)->next;
    }
    *last = arena_alloc(reading->list->arena, sizeof **last);
    for (int fact = 0; fact < ERRAND_FACTS; fact++) {
        (*last)->facts[fact] = reading->errand.fields[fact];
        reading->errand.fields[fact] = nullptr;
    }
}

static const char *join_lines(const struct sheet_reading *reading, const char *lines)
{
    const char *end = strchr(lines, '\n');
    return end == nullptr ? lines
                          : WRITE(reading, MSG_ERRAND_LIST_AND,
                                  arena_strndup(reading->list->arena, lines, (size_t)(end - lines)),
                                  join_lines(reading, end + 1));
}

/* Returns one fact of an errand, such as the papers to bring, as one text for all groups of
 * applicants. If the groups differ, each gets a labelled line, so that nobody brings another
 * group's papers. Only the first group is tested for NULL, as all groups have the same columns. */
static const char *join_groups(const struct sheet_reading *reading, enum errand_fact fact)
{
    const char *shared = reading->groups->facts[fact], *lines = nullptr;
    bool differs = false;
    for (const struct applicant_group *one = reading->groups; shared != nullptr && one != nullptr;
         one = one->next) {
        const char *text = one->facts[fact], *whom = one->facts[ERRAND_WHOM];
        differs |= !str_equal(text, shared) && (text[0] != '\0' || fact == ERRAND_BRING);
        lines = errand_cell_append(
            lines,
            fact == ERRAND_WHOM
                ? whom
                : WRITE(reading, MSG_ERRAND_LIST_LABELLED, join_lines(reading, whom),
                        text[0] != '\0' ? join_lines(reading, text)
                                        : text_get(LANG_ZH, MSG_ERRANDS_UNSTATED)),
            reading->list->arena);
    }
    return differs ? lines : shared;
}

static void fold_groups(struct sheet_reading *reading)
{
    if (reading->groups != nullptr) {
        end_group(reading);
        for (enum errand_fact fact = 0; fact < ERRAND_FACTS; fact++) {
            reading->errand.fields[fact] = join_groups(reading, fact);
        }
        reading->groups = nullptr;
    }
}

/* ---- errands ---- */

static const char *read_name(struct sheet_reading *reading)
{
    struct arena *arena = reading->list->arena;
    size_t at = errand_header_find_column(reading->header, ERRAND_NAME);
    const char *sub = errand_cell_join(get_cell(reading, reading->cells, COLUMN_SUBNAME), arena);
    sub = says(reading, MSG_ERRAND_WORDS_NO, sub) ? "" : sub;
    bool is_short = utf8_count(sub) <= SHORT_SUBNAME_MOST;
    if (sub[0] != '\0' && sheet_cell(reading->header->sheet, reading->row, at).text[0] == '\0' &&
        (is_short || fills_blank(reading, at))) {
        reading->cells[at] = reading->above[at];
    }
    const char *first = errand_cell_join(get_cell(reading, reading->cells, ERRAND_NAME), arena);
    return sub[0] == '\0' || strstr(first, sub) == first ? first
           : strstr(sub, first) != nullptr               ? sub
           : is_short ? arena_printf(arena, "%s%s", first, sub)
                      : WRITE(reading, MSG_ERRAND_LIST_LABELLED, first, sub);
}

/* Returns whether this row continues the previous errand: its name cell is merged with the one
 * above, or it adds only papers and notes. */
static bool continues(const struct sheet_reading *reading, const char *name)
{
    const struct errand_header *header = reading->header;
    const char *last = reading->errand.fields[ERRAND_NAME];
    size_t name_at = errand_header_find_column(header, ERRAND_NAME);
    if (last == nullptr || (name[0] != '\0' && !str_equal(name, last))) {
        return false;
    }
    bool is_merged = name[0] != '\0' && sheet_cell(header->sheet, reading->row, name_at).is_merged;
    for (size_t at = 0; !is_merged && at < header->sheet->columns; at++) {
        int role = header->columns[at].role, field = errand_header_find_field(role);
        bool counts = role == COLUMN_SERIAL
                          ? name[0] == '\0'
                          : field != ERRAND_BRING && field != ERRAND_NOTE && field < ERRAND_FIELDS;
        const char *text = reading->cells[at];
        if (counts && text != nullptr && text[0] != '\0' &&
            (reading->above[at] == nullptr || !str_equal(text, reading->above[at]))) {
            return false;
        }
    }
    return true;
}

static void check_lengths(struct sheet_reading *reading)
{
    struct errand_list *list = reading->list;
    for (int field = 0; field < ERRAND_FIELDS && reading->fault == nullptr; field++) {
        const char *text = reading->errand.fields[field];
        size_t most = field == ERRAND_NAME       ? ERRAND_NAME_MAX
                      : field == ERRAND_TOPIC    ? ERRAND_TOPIC_MAX
                      : field == ERRAND_FOUND_BY ? ERRAND_WORDS_MAX
                                                 : ERRAND_TEXT_MAX;
        if (text != nullptr && utf8_count(text) > most) {
            reading->fault = ERRAND_SAY(list, MSG_ERRAND_LIST_TOO_LONG,
                                        errand_list_label_field(field, list->lang),
                                        text_number(list->arena, (int64_t)most));
        }
    }
}

/* Returns false if the errand just read has the same name and facts as an earlier one, so that it
 * is skipped. If only the name is the same and the row has no id, sets `reading->doubt` so that the
 * user is asked. */
static bool check_repetition(struct sheet_reading *reading)
{
    struct errand_list *list = reading->list;
    struct errand_row *errand = &reading->errand;
    const json_t *place = json_object_get(reading->names, errand->fields[ERRAND_NAME]);
    const struct errand_row *twin =
        place != nullptr ? &list->rows[json_integer_value(place)] : nullptr;
    bool is_same = twin != nullptr;
    for (int field = 0; is_same && field < ERRAND_FACTS; field++) {
        is_same = str_equal(twin->fields[field] != nullptr ? twin->fields[field] : "",
                            errand->fields[field] != nullptr ? errand->fields[field] : "");
    }
    if (is_same) {
        errand_list_remark(list, false,
                           ERRAND_SAY(list, MSG_ERRAND_LIST_REPEATS, errand->place, twin->place));
    } else if (twin != nullptr) {
        errand->repetition = twin->repetition + 1;
        reading->doubt = errand->id[0] == '\0'
                             ? ERRAND_SAY(list, MSG_ERRAND_LIST_SAME_NAME, twin->place)
                             : reading->doubt;
    }
    return !is_same;
}

static void end_errand(struct sheet_reading *reading)
{
    struct errand_list *list = reading->list;
    struct errand_row *errand = &reading->errand;
    const char *name = errand->fields[ERRAND_NAME];
    if (name == nullptr) {
        return;
    }
    fold_groups(reading);
    const char *topic = errand->fields[ERRAND_TOPIC], *words = errand->fields[ERRAND_FOUND_BY];
    topic = topic != nullptr && topic[0] != '\0' ? errand_cell_join(topic, list->arena)
                                                 : reading->topic;
    errand->fields[ERRAND_TOPIC] = topic != nullptr && topic[0] != '\0' ? topic : nullptr;
    char *line = words != nullptr && words[0] != '\0' ? arena_strdup(list->arena, words) : nullptr;
    for (char *at = line; at != nullptr && (at = strchr(at, '\n')) != nullptr;) {
        *at = ' ';
    }
    errand->fields[ERRAND_FOUND_BY] = line;
    check_lengths(reading);
    int facts = 0;
    for (int fact = 0; fact < ERRAND_FACTS; fact++) {
        facts += errand->fields[fact] != nullptr;
    }
    if (reading->is_bare && facts > 1) {
        reading->doubt = text_get(list->lang, MSG_ERRAND_LIST_IS_BARE);
    }
    name = errand_cell_quote(name, list->arena);
    if (name[0] == '\0') {
        errand_list_remark(list, true, ERRAND_SAY(list, MSG_ERRAND_LIST_NO_NAME, errand->place));
    } else if (reading->fault != nullptr) {
        errand_list_remark(
            list, true,
            ERRAND_SAY(list, MSG_ERRAND_LIST_BAD_ROW, errand->place, name, reading->fault));
        list->left_out =
            errand_cell_append(list->left_out, errand->fields[ERRAND_NAME], list->arena);
    } else if (check_repetition(reading) &&
               (reading->doubt == nullptr ||
                errand_list_ask_whether(
                    list,
                    arena_printf(list->arena, "row.%zu.%zu", reading->header->number,
                                 reading->errand_row),
                    ERRAND_SAY(list, MSG_ERRAND_LIST_ASK_ROW, errand->place, name, reading->doubt),
                    MSG_ERRAND_LIST_LEAVE_OUT, MSG_ERRAND_LIST_LOAD_IT))) {
        json_object_set_new(reading->names, errand->fields[ERRAND_NAME],
                            json_integer((json_int_t)list->n));
        list->rows[list->n++] = *errand;
    }
    *errand = (struct errand_row){};
    reading->fault = reading->doubt = nullptr;
}

static void read_row(struct sheet_reading *reading)
{
    read_cells(reading);
    const char *name = read_name(reading);
    bool is_first_row = !continues(reading, name);
    if (is_first_row) {
        end_errand(reading);
        reading->errand = (struct errand_row){.place = say_row(reading),
                                              .id = get_cell(reading, reading->cells, COLUMN_ID)};
        reading->errand.fields[ERRAND_NAME] = name;
        reading->errand_row = reading->row;
    } else if (names_other_applicants(reading)) {
        end_group(reading);
    }
    reading->is_bare = is_first_row && reading->is_alone;
    add_cells(reading, is_first_row);
    for (size_t at = 0; at < reading->header->sheet->columns; at++) {
        if (is_first_row || (reading->cells[at] != nullptr && reading->cells[at][0] != '\0')) {
            reading->above[at] = reading->cells[at];
        }
    }
}

static void read_rows(struct sheet_reading *reading)
{
    struct errand_list *list = reading->list;
    const struct sheet *sheet = reading->header->sheet;
    size_t first = list->n, given = 0;
    for (reading->row = reading->header->first_row;
         reading->row < sheet->rows && list->n < ERRAND_LIST_MAX + 1 &&
         !errand_header_meet_other(list, reading->header, reading->row);
         reading->row++) {
        const char *topic = reading->topic;
        if (!take_aside(reading)) {
            read_row(reading);
        } else if (reading->topic != topic) {
            /* The row was a section's title and has changed the topic. The errand above the title
             * belongs to the previous section, so finish it with the previous topic. */
            const char *next = reading->topic;
            reading->topic = topic;
            end_errand(reading);
            reading->topic = next;
        }
    }
    end_errand(reading);
    for (size_t i = first; reading->hours != nullptr && i < list->n; i++) {
        const char **when = &list->rows[i].fields[ERRAND_WHEN];
        given += *when == nullptr;
        *when = *when != nullptr ? *when : reading->hours;
    }
    if (given > 0) {
        errand_list_remark(list, false,
                           ERRAND_SAY(list, MSG_ERRAND_LIST_HOURS_FROM_NOTE, reading->hours));
    }
}

/* ---- sheets ---- */

static void remark_on_sheet(struct errand_list *list, const struct errand_header *header,
                            bool is_bad, const char *words)
{
    errand_list_remark(list, is_bad, errand_header_say_place(list, header, words));
}

static void read_sheet(struct sheet_reading reading, struct errand_header *header, bool is_a_topic)
{
    struct errand_list *list = reading.list;
    const struct sheet *sheet = header->sheet;
    const char *name = errand_cell_fold(sheet->name, list->arena);
    errand_header_settle(list, header);
    if (errand_header_find_column(header, ERRAND_NAME) == sheet->columns) {
        remark_on_sheet(list, header, true, text_get(list->lang, MSG_ERRAND_LIST_NO_NAMES));
        return;
    }
    if (sheet->unsaved > 0) {
        remark_on_sheet(list, header, true,
                        ERRAND_SAY(list, MSG_ERRAND_LIST_UNSAVED, sheet->unsaved_at));
    }
    reading.header = header;
    reading.fills_blanks = -1;
    if (is_a_topic && word_list_measure_start(MSG_ERRAND_WORDS_SHEET, name) == 0 &&
        utf8_count(sheet->name) <= ERRAND_TOPIC_MAX) {
        reading.topic = errand_cell_join(sheet->name, list->arena);
    }
    read_rows(&reading);
}

void errand_list_read(struct errand_list *list, const struct workbook *book)
{
    struct errand_header *headers = arena_array(list->arena, book->n + 1, sizeof *headers);
    size_t n = 0;
    json_t *names = json_object();
    list->rows = arena_array(list->arena, ERRAND_LIST_MAX + 3, sizeof *list->rows);
    for (size_t i = 0; i < book->n; i++) {
        const struct sheet *sheet = &book->sheets[i];
        headers[n] = (struct errand_header){.sheet = sheet, .number = i};
        if (errand_header_find(list, &headers[n])) {
            n++;
        } else if (sheet->name[0] != '\0' &&
                   (sheet->rows > 0 || sheet->is_hidden || sheet->is_too_wide)) {
            errand_list_remark(list, false,
                               ERRAND_SAY(list,
                                          sheet->is_hidden ? MSG_ERRAND_LIST_SHEET_HIDDEN
                                                           : MSG_ERRAND_LIST_SHEET_UNREAD,
                                          sheet->name));
        }
    }
    for (size_t i = 0; i < n && list->n <= ERRAND_LIST_MAX; i++) {
        read_sheet((struct sheet_reading){.list = list, .names = names}, &headers[i], n > 1);
    }
    json_decref(names);
    list->failure =
        n == 0         ? text_get(list->lang, MSG_ERRAND_LIST_NO_HEADER)
        : list->n == 0 ? text_get(list->lang, MSG_ERRAND_LIST_EMPTY)
        : list->n > ERRAND_LIST_MAX
            ? ERRAND_SAY(list, MSG_ERRAND_LIST_TOO_MANY, text_number(list->arena, ERRAND_LIST_MAX))
            : nullptr;
}
