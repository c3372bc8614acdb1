/* Goes through the lines of a sheet of people. A line is a header, a title, a footer or an entry. A
 * sheet can have several headers, and a title counts for the entries below it. people_plan.c then
 * compares the people with the register. */
#include "features/residents/import/sheet_people.h"

#include <stdio.h>
#include <string.h>

#include "base/str.h"
#include "base/utf8.h"
#include "core/i18n/msg/figures.h"
#include "core/i18n/msg/register.h"
#include "core/parse/numerals.h"
#include "features/residents/content.h"
#include "features/residents/import/account.h"
#include "features/residents/import/grammar.h"

enum { HEADER_WITHIN = 20 /* rows */, NAME_USUAL_MOST = 4 /* characters */ };

/* The titles that were found since the last entry or header. */
struct pending {
    struct whereabouts place;
    const struct hardship *hardship;
    const char *class_at, *skipped_at; /* the cells that said so */
    bool is_class_unclear;
    bool is_class_denied; /* a title speaks against the class, so no other title can settle it */
    bool is_new_list;     /* a title is about something other than a place */
};

struct walk {
    struct import *import;
    const struct sheet *sheet;
    struct people_header header;
    struct people_titles titles, of_name; /* in force; what the sheet's name says */
    struct pending pending;
    struct whereabouts abreast[TABLES_ABREAST_MAX]; /* what a table's own title adds to those */
    size_t first_title;                             /* the row after the last entry or header */
    size_t above; /* the last entry under these titles; 0 if there is none */
};

static struct sheet_row row_at(const struct walk *walk, size_t row, const int *at)
{
    return (struct sheet_row){.import = walk->import,
                              .sheet = walk->sheet,
                              .title = "",
                              .at = at,
                              .row = row,
                              .header = walk->header.row};
}

/* ---- titles ---- */

/* 残疾人名册 and 低保对象名单 give everyone a class. A title that only mentions one gets a remark
 * instead: 其中残疾人4人, 含残疾人, 高龄产妇名单, 取消低保人员名单, or a title with two classes. */
static bool read_title_class(struct walk *walk, const char *text, const char *place,
                             bool is_counted)
{
    struct cell_text to;
    const char *word = sheet_word_in(&to, text);
    const struct import *import = walk->import;
    const struct hardship *called = people_class_called(import, word), *found = called;
    struct pending *pending = &walk->pending;
    bool is_clear = true;
    for (size_t i = 0; called == NULL && i < catalogue_len(import->catalogue, CONTENT_HARDSHIP);
         i++) {
        const struct hardship *one = &catalogue_hardships(import->catalogue)[i];
        bool is_full_name = false;
        const char *rest = people_class_within(import, one, word, &is_full_name);
        if (rest != NULL) {
            is_clear =
                found == NULL && strspn(rest, "0123456789:") == 0 &&
                (is_full_name || rest[0] == '\0' || sheet_begins(rest, MSG_TITLE_AFTER_CLASS) > 0);
            found = one;
        }
    }
    if (found == NULL) {
        found = people_class_among_words(import, text);
        is_clear = false; /* "60 years old" does not mean the class that is found by "old" */
    }
    if (found == NULL) {
        return false;
    }
    is_clear = is_clear && !is_counted && sheet_find(word, MSG_TITLE_NOT_ALL) == NULL;
    bool is_known = pending->hardship != NULL && !pending->is_class_unclear;
    bool is_denied = (called == NULL && sheet_find(word, MSG_TITLE_NOT_NOW) != NULL) ||
                     (is_clear && is_known && pending->hardship != found);
    if (!pending->is_class_denied && (is_clear || is_denied || !is_known)) {
        pending->is_class_denied = is_denied;
        pending->is_class_unclear = !is_clear || is_denied;
        pending->hardship = found;
        pending->class_at = place;
    }
    return true;
}

/* A stamp says who made the table, so a place in it is not that of the rows. */
static bool is_stamp(const char *word)
{
    return strchr(word, ':') != NULL && (sheet_find(word, MSG_SHEET_MADE_ON) != NULL ||
                                         sheet_find(word, MSG_ROLE_OTHER) != NULL);
}

/* One cell can hold a place beside a stamp: 小区：学府苑 网格员：周晓风. The place counts if it
 * comes first, or if its label is the heading of an estate, a building or a unit. */
static bool read_title_place(struct walk *walk, const char *text)
{
    struct cell_text piece, to;
    bool says_place = false, is_first = true;
    if (!is_stamp(sheet_word_in(&to, text))) {
        return whereabouts_read(walk->import, to.word, &walk->pending.place);
    }
    for (const char *at = text; *at != '\0'; at += strspn(at, " ")) {
        size_t len = strcspn(at, " ");
        (void)snprintf(piece.word, sizeof piece.word, "%.*s", (int)len, at);
        const char *word = sheet_word_in(&to, piece.word);
        size_t label = sheet_begins(word, MSG_COLUMN_ESTATE) +
                       sheet_begins(word, MSG_COLUMN_BUILDING) +
                       sheet_begins(word, MSG_COLUMN_UNIT);
        is_first = is_first && !is_stamp(word);
        if (is_first || (label > 0 && word[label] == ':' && !is_stamp(word))) {
            says_place = whereabouts_read(walk->import, word, &walk->pending.place) || says_place;
        }
        at += len;
    }
    return says_place;
}

/* Returns whether the title was understood. `is_counted` means that a number follows it. */
static bool read_title(struct walk *walk, const char *text, const char *place, bool is_counted)
{
    struct cell_text to;
    struct pending *pending = &walk->pending;
    const char *word = sheet_word_in(&to, text);
    bool is_label = strchr(word, ':') != NULL;
    bool says_place = read_title_place(walk, text);
    bool says_class = read_title_class(walk, text, place, is_counted);
    bool is_skipped =
        !is_label && !is_counted && sheet_find(word, MSG_TITLE_NOT_ALL) == NULL &&
        (sheet_find(word, MSG_CELL_DEPARTED) != NULL || sheet_find(word, MSG_TITLE_STAFF) != NULL);
    pending->skipped_at = is_skipped ? place : pending->skipped_at;
    pending->is_new_list =
        pending->is_new_list || says_class || is_skipped ||
        (!is_label && (!says_place || sheet_find(word, MSG_TITLE_LIST) != NULL) &&
         (sheet_find(word, MSG_TITLE_AREA) == NULL || sheet_find(word, MSG_TITLE_LIST) != NULL));
    return says_place || says_class || is_skipped;
}

static bool read_title_row(struct walk *walk, size_t row)
{
    bool is_understood = false;
    for (int i = 0; i < (int)walk->sheet->columns; i++) {
        struct cell cell = sheet_cell(walk->sheet, row, (size_t)i);
        const char *next = sheet_cell(walk->sheet, row, (size_t)i + 1).text;
        if (cell.text[0] != '\0' && !cell.is_merged) {
            struct sheet_row view = row_at(walk, row, &i);
            account_mark(walk->import, row, i, MARK_TITLE);
            walk->import->people->titles++;
            bool is_counted = next != cell.text && next[0] >= '0' && next[0] <= '9' &&
                              sheet_longest_number(next) < 4;
            is_understood =
                read_title(walk, cell.text, row_place(&view, 0), is_counted) || is_understood;
        }
    }
    return is_understood;
}

/* Tables side by side can each have a title of their own: 一单元 and 二单元. */
static void read_titles_abreast(struct walk *walk, size_t row)
{
    struct whereabouts own[TABLES_ABREAST_MAX] = {{0}};
    size_t named = 0, left = 0;
    for (size_t i = 0; i < walk->header.n && walk->header.n > 1; i++) {
        const struct people_table *table = walk->header.tables[i];
        bool is_named = false;
        for (size_t column = left; column < table->right; column++) {
            struct cell_text word;
            struct cell cell = sheet_cell(walk->sheet, row, column);
            if (!cell.is_merged &&
                whereabouts_read(walk->import, sheet_word_in(&word, cell.text), &own[i])) {
                is_named = true;
            }
        }
        named += is_named;
        left = table->right;
    }
    for (size_t i = 0; i < walk->header.n && named > 0; i++) {
        if (named == walk->header.n) {
            whereabouts_follow(&walk->abreast[i], &own[i]);
        } else {
            walk->abreast[i] = (struct whereabouts){0};
        }
    }
}

static void apply_titles(struct walk *walk)
{
    struct import *import = walk->import;
    const struct pending *pending = &walk->pending;
    whereabouts_follow(&walk->titles.place, &pending->place);
    if (pending->is_new_list) {
        walk->titles.class_id = pending->hardship == NULL   ? walk->of_name.class_id
                                : pending->is_class_unclear ? NULL
                                                            : pending->hardship->id;
        walk->titles.is_skipped = pending->skipped_at != NULL || walk->of_name.is_skipped;
    }
    if (pending->skipped_at != NULL) {
        import_tell(import, IMPORT_REMARK, pending->skipped_at, IT(import, MSG_CELL_TITLE_SKIPPED));
    } else if (pending->hardship != NULL) {
        import_tell(import, IMPORT_REMARK, pending->class_at,
                    IF(import,
                       pending->is_class_unclear ? MSG_CELL_TITLE_NO_CLASS : MSG_CELL_TITLE_CLASS,
                       text_in(pending->hardship->name, import->lang)));
    }
    walk->pending = (struct pending){0};
}

/* ---- what a line is ---- */

enum line { LINE_IGNORED, LINE_TOTAL, LINE_TITLE, LINE_EXAMPLE, LINE_ENTRY };

static bool has_number(const char *word)
{
    for (const char *at = word; *at != '\0'; at++) {
        const char *rest = at;
        if ((*at >= '0' && *at <= '9') || numerals_take(&rest) >= 0) {
            return true;
        }
    }
    return false;
}

static bool has_door_number(const struct sheet_row *row)
{
    struct cell_text word;
    for (int i = 0; i < ADDRESS_COLUMNS; i++) {
        struct cell cell = sheet_cell(row->sheet, row->row, (size_t)row->at[i]);
        if (cell.text != sheet_cell(row->sheet, row->row, (size_t)row->at[FIELD_NAME]).text &&
            has_number(sheet_word_in(&word, cell.text))) {
            return true;
        }
    }
    return false;
}

/* 合计 begins a line of totals, and so do 3栋小计 and 本页合计. */
static bool is_total(struct import *import, const char *text)
{
    struct cell_text to;
    if (sheet_find(sheet_word_in(&to, text), MSG_COLUMN_SUM) != NULL &&
        grammar_is_title(import, to.word)) {
        return true;
    }
    to.word[strcspn(to.word, "(:0123456789")] = '\0';
    return sheet_is_among(to.word, MSG_COLUMN_TOTAL);
}

static bool is_footer(const char *text)
{
    struct cell_text to;
    const char *word = sheet_word_in(&to, text);
    return sheet_find(word, MSG_CELL_FOOTER) != NULL ||
           (word[0] != '\0' && word[strlen(word) - 1] == '.');
}

/* A line with one cell is a title, unless the cell is a name or a door in its own column. */
static bool is_lone_title(struct walk *walk, const struct sheet_row *row,
                          const struct people_table *table, size_t column)
{
    struct cell_text to;
    struct whereabouts place = {0};
    struct cell cell = sheet_cell(row->sheet, row->row, column);
    const char *word = sheet_word_in(&to, cell.text);
    if (sheet_cell(row->sheet, row->row, column + 1).text == cell.text) {
        return true;
    }
    if (column != table->left || sheet_longest_number(word) == 3 ||
        word[strspn(word, "0123456789-")] == '\0') {
        return false;
    }
    bool is_no_name = utf8_count(word) > NAME_USUAL_MOST ||
                      (sheet_ends(word, MSG_TITLE_AFTER_CLASS) > 0 && !grammar_is_name(word));
    return whereabouts_read(walk->import, word, &place) ||
           people_class_called(walk->import, word) != NULL ||
           ((int)column == row->at[FIELD_NAME]
                ? is_no_name && !has_door_number(row)
                : sheet_longest_number(word) != 4 || utf8_count(word) > 8);
}

static bool has_read_cell(const struct sheet_row *row, const struct people_table *table)
{
    for (size_t i = 0; i < table->n; i++) {
        for (int field = 0; table->parties[i].role < PARTY_OTHER && field < FIELDS; field++) {
            struct cell cell =
                sheet_cell(row->sheet, row->row, (size_t)table->parties[i].at[field]);
            if (cell.text[0] != '\0' && !cell.is_merged) {
                return true;
            }
        }
    }
    return false;
}

/* *first is the column of the line's first text. */
static enum line line_of(struct walk *walk, const struct sheet_row *row,
                         const struct people_table *table, int *first)
{
    struct cell_text word;
    size_t own = 0;
    for (size_t i = table->right; i-- > (table == walk->header.tables[0] ? 0 : table->left);) {
        struct cell cell = sheet_cell(row->sheet, row->row, i);
        if (cell.text[0] != '\0' && !cell.is_merged) {
            *first = (int)i;
            own++;
        }
    }
    if (own == 0) {
        return LINE_IGNORED;
    }
    const char *text = sheet_cell(row->sheet, row->row, (size_t)*first).text,
               *name = row_cell(row, FIELD_NAME);
    if (is_total(walk->import, text) || is_total(walk->import, name)) {
        return LINE_TOTAL;
    }
    if (sheet_is_among(sheet_word_in(&word, text), MSG_CELL_EXAMPLE)) {
        return LINE_EXAMPLE;
    }
    if ((!has_door_number(row) || name[0] == '\0' || is_footer(name)) && is_footer(text)) {
        struct whereabouts place = {0};
        return strchr(word.word, ':') != NULL && whereabouts_read(walk->import, word.word, &place)
                   ? LINE_TITLE
                   : LINE_IGNORED;
    }
    if (own == 1 && is_lone_title(walk, row, table, (size_t)*first)) {
        return LINE_TITLE;
    }
    return has_read_cell(row, table) ? LINE_ENTRY : LINE_IGNORED;
}

/* ---- cells that refer to the row above ---- */

static bool copy_above(const struct walk *walk, size_t row, int column)
{
    struct cell above = sheet_cell(walk->sheet, walk->above, (size_t)column);
    if (walk->above == 0 || above.text[0] == '\0') {
        return false;
    }
    walk->sheet->cells[row * walk->sheet->columns + (size_t)column] = above;
    return true;
}

/* 同上 cannot stand for a resident's own name, birth or ID number. */
static void resolve_dittos(const struct walk *walk, size_t row, const struct people_table *table)
{
    struct cell_text word;
    for (const struct party *party = table->parties; party < table->parties + table->n; party++) {
        for (int field = 0; field < FIELDS; field++) {
            const char *text = sheet_cell(walk->sheet, row, (size_t)party->at[field]).text;
            bool is_own =
                field == FIELD_BORN || field == FIELD_IDENTITY ||
                (field == FIELD_NAME && party->role != PARTY_CONTACT && party->role != PARTY_HEAD);
            if (!is_own && strlen(text) < 8 &&
                sheet_is_among(sheet_word_in(&word, text), MSG_CELL_DITTO)) {
                copy_above(walk, row, party->at[field]);
            }
        }
    }
}

/* 同户籍地 stands for the registered address in the same row. */
static void resolve_registered(const struct sheet_row *row, const struct people_table *table)
{
    struct cell_text word;
    struct cell registered = sheet_cell(row->sheet, row->row, (size_t)table->registered);
    if (registered.text[0] != '\0' &&
        sheet_is_among(sheet_word_in(&word, row_cell(row, COLUMN_ADDRESS)),
                       MSG_CELL_AS_REGISTERED)) {
        row->sheet->cells[row->row * row->sheet->columns + (size_t)row->at[COLUMN_ADDRESS]] =
            registered;
    }
}

/* Whether the row says that its person belongs to the household above. */
static bool continues_household(const struct sheet_row *row, const struct people_table *table)
{
    struct cell_text word;
    for (const struct party *party = table->parties; party < table->parties + table->n; party++) {
        const char *relation =
            sheet_cell(row->sheet, row->row, (size_t)party->at[FIELD_RELATION]).text;
        if (party->role < PARTY_CONTACT && relation[0] != '\0') {
            return !sheet_is_among(sheet_word_in(&word, relation), MSG_CELL_HOUSEHOLDER);
        }
    }
    return false;
}

/* A CSV loses merged cells, which leaves the beginning of an address empty. That part is taken from
 * the row above, with a remark, if the row has the rest or belongs to the household above. */
static void fill_address(const struct walk *walk, const struct sheet_row *row,
                         const struct people_table *table)
{
    int given = 0;
    bool is_told = false;
    while (given < ADDRESS_COLUMNS &&
           sheet_cell(row->sheet, row->row, (size_t)row->at[given]).text[0] == '\0') {
        given++;
    }
    if (given == ADDRESS_COLUMNS && !continues_household(row, table)) {
        return;
    }
    for (int i = 0; i < given; i++) {
        bool is_needless =
            i == COLUMN_FLOOR && given == COLUMN_ROOM && strlen(row_cell(row, COLUMN_ROOM)) > 2;
        if (!is_needless && copy_above(walk, row->row, row->at[i]) && !is_told) {
            row_remark(row, i, MSG_CELL_AS_ABOVE);
            is_told = true;
        }
    }
}

/* ---- the sheet ---- */

static bool is_header(struct walk *walk, size_t row)
{
    struct people_header unused;
    struct sheet_row view =
        row_at(walk, row, walk->header.n > 0 ? walk->header.tables[0]->main->at : NULL);
    return (view.at == NULL || !has_door_number(&view)) &&
           people_header_read(walk->import, walk->sheet, row, false, &unused);
}

static bool repeats_header(const struct walk *walk, size_t row, size_t last)
{
    for (size_t i = 0; i < walk->sheet->columns * (last - row + 1); i++) {
        size_t back = i / walk->sheet->columns, column = i % walk->sheet->columns;
        if (!str_equal(sheet_cell(walk->sheet, last - back, column).text,
                       sheet_cell(walk->sheet, walk->header.row - back, column).text)) {
            return false;
        }
    }
    return walk->header.n > 0;
}

/* Returns the header's last row. A header that is repeated on every page is told about once. */
static size_t take_header(struct walk *walk, size_t row)
{
    struct people_header header = {0};
    people_header_read(walk->import, walk->sheet, row, false, &header);
    if (!repeats_header(walk, row, header.row)) {
        walk->import->people->headers++;
        people_header_read(walk->import, walk->sheet, row, true, &walk->header);
        walk->above = 0;
        memset(walk->abreast, 0, sizeof walk->abreast);
    }
    /* people_header_read has named the headings that it does not understand. */
    for (size_t i = row * walk->sheet->columns; i < (header.row + 1) * walk->sheet->columns; i++) {
        size_t column = i % walk->sheet->columns;
        if (column >= walk->header.tables[0]->left &&
            column < walk->header.tables[walk->header.n - 1]->right) {
            account_mark(walk->import, i / walk->sheet->columns, (int)column, MARK_NAMED);
        }
    }
    for (size_t title = walk->first_title; title < row; title++) {
        read_titles_abreast(walk, title);
    }
    walk->first_title = header.row + 1;
    apply_titles(walk);
    return header.row;
}

/* Returns whether the line is an entry. */
static bool read_line(struct walk *walk, size_t line)
{
    bool is_entry = false;
    for (size_t i = 0; i < walk->header.n; i++) {
        const struct people_table *table = walk->header.tables[i];
        struct sheet_row row = row_at(walk, line, table->main->at);
        int first = 0;
        struct sheet_row lone = row_at(walk, line, &first);
        enum line kind = line_of(walk, &row, table, &first);
        if (kind == LINE_EXAMPLE || (kind == LINE_TITLE && !read_title_row(walk, line))) {
            row_remark(&lone, 0, MSG_CELL_LINE_SKIPPED);
        }
        for (int column = 0; kind == LINE_TOTAL && column < (int)table->right; column++) {
            account_mark(walk->import, line, column, MARK_TITLE);
        }
        if (kind == LINE_EXAMPLE) {
            people_row_settle(&row, table, true);
        }
        if (kind == LINE_TITLE) {
            walk->above = 0;
            read_titles_abreast(walk, line);
        }
        if (kind != LINE_ENTRY) {
            continue;
        }
        is_entry = true;
        walk->import->people->rows++;
        apply_titles(walk);
        if (!walk->titles.is_skipped) {
            struct people_titles titles = walk->titles;
            whereabouts_follow(&titles.place, &walk->abreast[i]);
            resolve_dittos(walk, line, table);
            resolve_registered(&row, table);
            fill_address(walk, &row, table);
            people_row_read(&row, table, &titles);
        } else {
            people_row_settle(&row, table, true);
        }
    }
    walk->above = is_entry ? line : walk->above;
    walk->first_title = is_entry ? line + 1 : walk->first_title;
    return is_entry;
}

/* Headers, titles and remarks take memory too, so they have limits like the people. */
static bool is_too_large(const struct import *import)
{
    enum { HEADERS_MOST = 2000, TITLES_MOST = 20000 };
    const struct people_reading *people = import->people;
    return people->rows > IMPORT_PEOPLE_MAX || people->n > IMPORT_PEOPLE_MAX ||
           people->headers > HEADERS_MOST || people->titles > TITLES_MOST ||
           import->plan.lines[IMPORT_REMARK].n > IMPORT_REMARKS_MOST;
}

/* Tells what is left over, and gives the people from `first` on the doubts about their rows. */
static void close_sheet(struct import *import, const struct sheet *sheet, size_t first,
                        bool is_read)
{
    struct people_reading *people = import->people;
    if (is_read && !people->has_given_up && !is_too_large(import)) {
        people_rest_tell(import, sheet);
    }
    const char **doubts = account_close(import, people->n - first);
    for (size_t i = first; i < people->n; i++) {
        people->all[i].doubt = doubts[people->all[i].row->row];
    }
}

/* Our own export repeats the sheet's name, and lists its filters below that. They must not count as
 * titles, because 80 岁及以上 is no class. A list of people who have left is still skipped. */
static bool is_export_title(const struct sheet *sheet, size_t row, size_t header)
{
    struct cell_text word;
    const char *text = sheet_cell(sheet, row, 0).text;
    return (str_equal(text, sheet->name) || (row == 1 && header == 2)) &&
           sheet_find(sheet_word_in(&word, text), MSG_CELL_DEPARTED) == NULL;
}

static bool take(struct import *import, const struct sheet *sheet)
{
    struct walk walk = {.import = import, .sheet = sheet};
    size_t row = 0;
    bool has_entries = false;
    while (row < sheet->rows && row < HEADER_WITHIN && !is_header(&walk, row)) {
        row++;
    }
    if (row == sheet->rows || row == HEADER_WITHIN) {
        return false;
    }
    if (import->people == NULL) {
        import->people = arena_alloc(import->arena, sizeof *import->people);
        import->people->left_out = lookup_make(import->arena, IMPORT_ROWS_MAX);
    }
    struct people_reading *people = import->people;
    size_t first = people->n;
    account_open(import, sheet);
    read_title(&walk, sheet->name, sheet->name, false);
    walk.of_name.is_skipped = walk.pending.skipped_at != NULL;
    walk.of_name.class_id = walk.pending.hardship != NULL && !walk.pending.is_class_unclear
                                ? walk.pending.hardship->id
                                : NULL;
    size_t stamp = people_find_export_stamp(sheet);
    for (size_t i = 0; i < row && !is_too_large(import); i++) {
        if (stamp > 0 && is_export_title(sheet, i, row)) {
            account_mark(import, i, 0, MARK_UNDERSTOOD);
        } else {
            read_title_row(&walk, i);
        }
    }
    for (; row < sheet->rows && !is_too_large(import) && !people->has_given_up; row++) {
        if (stamp > 0 && row == stamp) {
            account_mark(import, row, 0, MARK_UNDERSTOOD);
        } else if (is_header(&walk, row)) {
            row = take_header(&walk, row);
        } else {
            has_entries = read_line(&walk, row) || has_entries;
            people->has_given_up = import_gives_up(import);
        }
    }
    close_sheet(import, sheet, first, has_entries);
    return has_entries || row < sheet->rows;
}

static void finish(struct import *import)
{
    const struct people_reading *people = import->people;
    if (is_too_large(import)) {
        import_tell(import, IMPORT_MISTAKE, "", IT(import, MSG_IMPORT_TOO_LARGE));
    } else if (!people->has_given_up) {
        people_left_out_tell(import);
        people_plan(import, people->all, people->n);
    }
}

const struct sheet_kind sheet_of_people = {
    .take = take, .finish = finish, .help = MSG_IMPORT_COLUMNS};
