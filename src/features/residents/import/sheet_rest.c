/* Deals with the cells of an imported sheet of people that were not read. Each is either plainly
 * harmless for its column or is reported to the clerk. */
#include <string.h>

#include "base/hash.h"
#include "core/i18n/msg/alarms.h"
#include "core/i18n/msg/figures.h"
#include "core/i18n/msg/register.h"
#include "core/i18n/say.h"
#include "core/store/internal.h"
#include "features/residents/import/account.h"
#include "features/residents/import/grammar.h"
#include "features/residents/import/sheet_people.h"

static bool is_fact(struct import *import, const char *word)
{
    return (sheet_longest_number(word) > 0 && word[strspn(word, "0123456789*x.-")] == '\0') ||
           WORD_IS_MADE_OF(import, word, GRAMMAR_NUMBERS, MSG_CELL_PLAIN_FACTS,
                           MSG_CELL_PLAIN_NOTES);
}

/* If the word ends with a text that this product's exports write, returns where that text begins.
 * Otherwise returns NULL. */
static const char *find_own_text(const char *word, enum msg text)
{
    struct cell_text own;
    for (int lang = 0; lang < LANG_COUNT; lang++) {
        const char *at = strstr(word, sheet_word_in(&own, text_get((enum lang)lang, text)));
        if (at != nullptr && strlen(at) == strlen(own.word)) {
            return at;
        }
    }
    return nullptr;
}

size_t people_find_export_stamp(const struct sheet *sheet)
{
    struct cell_text word;
    for (size_t row = sheet->rows; row-- > 0;) {
        const char *text = sheet_cell(sheet, row, 0).text;
        if (strchr(text, ':') != nullptr &&
            find_own_text(sheet_word_in(&word, text), MSG_RESPONSE_DESTROY) != nullptr) {
            return row;
        }
    }
    return 0;
}

/* Returns whether a staff account has this name. This product's own exports name a resident's key
 * worker by the account's name, for instance 李姐. */
static bool is_colleague(const struct import *import, const char *name)
{
    return db_int(store_db(import->request->store), 0,
                  "SELECT count(*) FROM member WHERE name = ?1", "s", name) > 0;
}

static bool has_form(struct import *import, enum column_form form, const char *word)
{
    switch (form) {
    case FORM_NOTE:
        return WORD_IS_MADE_OF(import, word, 0, MSG_CELL_PLAIN_NOTES);
    case FORM_KIN:
        return WORD_IS_MADE_OF(import, word, GRAMMAR_NUMBERS, MSG_CELL_PLAIN_KIN);
    case FORM_NAME:
        return grammar_is_contact(import, word) ||
               find_own_text(word, MSG_REGISTER_NO_STEWARD) == word;
    case FORM_DAY:
        return is_fact(import, word) ||
               WORD_IS_MADE_OF(import, word, GRAMMAR_NUMBERS, MSG_SHEET_MONTH_NAMES);
    case FORM_PLACE:
        return grammar_is_employer(word) || grammar_is_place(import, word) || is_fact(import, word);
    case FORM_FACT:
        return is_fact(import, word);
    case FORM_UNKNOWN:
    case FORM_READ:
        break;
    }
    return false;
}

void people_cell_settle(const struct sheet_row *row, int column, enum column_form form)
{
    struct import *import = row->import;
    struct cell_text word;
    struct sheet_row view = *row;
    view.at = &column;
    if (account_has(import, row->row, column, MARK_UNDERSTOOD | MARK_NAMED)) {
        return;
    }
    const char *text = row_cell(&view, 0);
    uint64_t key = hash_word(hash_part(HASH_BEGIN, text), (uint64_t)form);
    /* Mark the cell as understood if its text is harmless. No cell under an unknown heading is,
     * because even 无 (none) may be significant there. */
    if (form != FORM_UNKNOWN && (text[0] == '\0' || account_recalls(import, key) ||
                                 has_form(import, form, sheet_word_in(&word, text)) ||
                                 (form == FORM_NAME && is_colleague(import, text)))) {
        account_remember(import, key);
        account_mark(import, row->row, column, MARK_UNDERSTOOD);
    }
}

static uint64_t name_key(const char *name)
{
    struct cell_text to;
    sheet_word_in(&to, name);
    to.word[strcspn(to.word, "(")] = '\0';
    return hash_part(HASH_BEGIN, to.word);
}

static void note_left_out(const struct sheet_row *row)
{
    struct lookup *left_out = &row->import->people->left_out;
    uint64_t key = name_key(row_cell(row, FIELD_NAME));
    if (lookup_next(left_out, key, nullptr) == nullptr) {
        struct sheet_row *kept = arena_alloc(row->import->arena, sizeof *kept);
        *kept = *row;
        lookup_add(left_out, key, kept);
    }
}

void people_left_out_tell(struct import *import)
{
    struct people_reading *people = import->people;
    /* Skip this if the file has mistakes: a row with a mistake counts as left out too, and nobody
     * is imported then anyway. */
    for (size_t i = 0; i < people->n && import->plan.lines[IMPORT_MISTAKE].n == 0; i++) {
        struct listed_person *one = &people->all[i];
        const struct lookup_link *link =
            lookup_next(&people->left_out, name_key(one->details.name), nullptr);
        if (link != nullptr) {
            const char *place = row_place(link->item, FIELD_NAME);
            import_tell(import, IMPORT_REMARK, row_place(one->row, one->name_column),
                        say(import, MSG_CELL_ALSO_LEFT_OUT, one->details.name, place));
            one->doubt = say(import, MSG_CELL_DOUBT, place);
        }
    }
}

void people_strangers_tell(const struct sheet_row *row, const struct people_table *table)
{
    struct cell_text word;
    for (int i = (int)table->left; i < (int)table->right; i++) {
        const char *text = sheet_cell(row->sheet, row->row, (size_t)i).text;
        if (table->columns[i].form == FORM_UNKNOWN && grammar_is_name(sheet_word_in(&word, text))) {
            account_remark(row->import, row->row, i, MSG_CELL_UNKNOWN);
        }
    }
}

void people_row_settle(const struct sheet_row *row, const struct people_table *table,
                       bool is_left_out)
{
    if (is_left_out) {
        note_left_out(row);
    }
    for (int i = (int)table->left; i < (int)table->right; i++) {
        if (is_left_out) {
            account_mark(row->import, row->row, i, MARK_NAMED);
        } else {
            account_mark(row->import, row->row, i, MARK_ENTRY);
            people_cell_settle(row, i, table->columns[i].form);
        }
    }
}

/* ---- colours ---- */

static bool has_legend(const struct workbook *book)
{
    for (const struct sheet *sheet = book->sheets; sheet < book->sheets + book->n; sheet++) {
        for (size_t i = 0; i < sheet->rows * sheet->columns; i++) {
            const char *text = sheet->cells[i].text;
            if (text != nullptr && sheet_find(text, MSG_CELL_COLOURS) != nullptr) {
                return true;
            }
        }
    }
    return false;
}

static bool is_entry_text(const struct import *import, const struct sheet *sheet, size_t row,
                          size_t column)
{
    return account_has(import, row, (int)column, MARK_ENTRY) &&
           sheet_cell(sheet, row, column).text[0] != '\0';
}

/* Reports cell colours that may carry meaning. Stripes colour every other row, so without a legend
 * only rarer colours are reported. With a legend every colour is, unless the whole column has
 * it. */
static void tell_colours(struct import *import, const struct sheet *sheet, size_t column,
                         bool *is_told)
{
    struct people_reading *people = import->people;
    size_t counts[UINT8_MAX + 1] = {}, all = 0, most = 0;
    for (size_t row = 0; row < sheet->rows; row++) {
        if (is_entry_text(import, sheet, row, column)) {
            size_t count = ++counts[sheet_cell(sheet, row, column).colour];
            most = count > most ? count : most;
            all++;
        }
    }
    if (most < all && !people->has_sought_legend) {
        people->has_sought_legend = true;
        people->has_legend = has_legend(&import->book);
    }
    for (size_t row = 0; row < sheet->rows && most < all; row++) {
        uint8_t colour = sheet_cell(sheet, row, column).colour;
        bool is_rare = counts[colour] + 1 < most || (colour != 0 && counts[colour] == 1);
        if (!is_told[row] && is_entry_text(import, sheet, row, column) &&
            (is_rare || (people->has_legend && colour != 0))) {
            is_told[row] = true;
            account_remark(import, row, (int)column, MSG_CELL_COLOURED);
        }
    }
}

/* ---- the sheet ---- */

/* Returns whether the text names a place or a class of need. That says something about the rows
 * below, so the text must not be ignored. */
static bool would_matter(struct import *import, const char *word)
{
    struct whereabouts place = {};
    return whereabouts_read(import, word, &place) || people_class_is_mentioned(import, word);
}

static void tell_cell(struct import *import, const struct sheet *sheet, size_t row, int column,
                      bool has_people)
{
    struct cell_text text;
    struct cell cell = sheet_cell(sheet, row, (size_t)column);
    if (cell.has_comment) {
        account_remark(import, row, column, MSG_CELL_COMMENT);
    }
    if (cell.text[0] == '\0' || cell.is_merged) {
        return;
    }
    if (cell.is_hidden) {
        account_remark(import, row, column, MSG_CELL_HIDDEN);
    }
    if (account_has(import, row, column, MARK_UNDERSTOOD | MARK_NAMED)) {
        return;
    }
    const char *word = sheet_word_in(&text, cell.text);
    if (has_people && find_own_text(word, MSG_PEOPLE_IN_HOSPITAL) == word) {
        account_remark(import, row, column, MSG_CELL_IN_HOSPITAL);
    } else if (has_people) {
        bool has_left = sheet_find(word, MSG_CELL_DEPARTED) != nullptr ||
                        sheet_find(word, MSG_CELL_AWAY) != nullptr;
        account_remark(import, row, column, has_left ? MSG_CELL_NOTE_DOUBT : MSG_CELL_UNKNOWN);
    } else if (!grammar_is_title(import, word) ||
               (!account_has(import, row, column, MARK_TITLE) && would_matter(import, word))) {
        account_remark(import, row, column, MSG_CELL_UNKNOWN_LINE);
    }
}

void people_rest_tell(struct import *import, const struct sheet *sheet)
{
    struct cell_text word;
    bool *is_told = arena_array(import->arena, sheet->rows, sizeof *is_told);
    if (!grammar_is_title(import, sheet_word_in(&word, sheet->name)) &&
        find_own_text(word.word, MSG_REGISTER_TICKED) != word.word) {
        import_tell(import, IMPORT_REMARK, sheet->name,
                    say(import, MSG_CELL_UNKNOWN_LINE, sheet->name));
    }
    for (size_t row = 0; row < sheet->rows; row++) {
        bool has_people = false;
        for (int i = 0; i < (int)sheet->columns; i++) {
            has_people = has_people || account_has(import, row, i, MARK_ENTRY);
        }
        for (int i = 0; i < (int)sheet->columns; i++) {
            tell_cell(import, sheet, row, i, has_people);
        }
    }
    for (size_t column = 0; column < sheet->columns; column++) {
        tell_colours(import, sheet, column, is_told);
    }
}
