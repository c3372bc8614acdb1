/* Addresses as tables have them: 纺机新村3栋2单元301, or the same in several cells. */
#include <ctype.h>
#include <string.h>

#include "base/str.h"
#include "features/residents/people.h"
#include "features/residents/sheet.h"

enum { NUMBERS_MOST = 4, NUMBER_DIGITS = 4 };

/* The numbers of a text, whatever stands between them. */
struct numbers {
    const char *all[NUMBERS_MOST];
    size_t n; /* more than NUMBERS_MOST: it is no address */
};

/* 0 … 10 of the character for it, which is passed; -1: it is none. */
static int take_numeral(const char **at)
{
    const char *numeral = text_get(LANG_ZH, MSG_TYPED_DIGITS);
    for (int value = 0; value <= 10; value++) {
        size_t len = strcspn(numeral, "|");
        if (strncmp(*at, numeral, len) == 0) {
            *at += len;
            return value;
        }
        numeral += len + 1;
    }
    return -1;
}

/* 301, 0301, 12A, 十二. NULL: none stands here; "": one that no door has. */
static const char *take_number(const char **at, struct arena *arena)
{
    const char *from = *at;
    size_t digits = strspn(from, "0123456789");
    if (digits > 0) {
        bool has_letter =
            islower((unsigned char)from[digits]) && !islower((unsigned char)from[digits + 1]);
        size_t zeros = strspn(from, "0") - (strspn(from, "0") == digits);
        *at += digits + has_letter;
        return digits > NUMBER_DIGITS
                   ? ""
                   : arena_printf(arena, "%.*s%c", (int)(digits - zeros), from + zeros,
                                  has_letter ? toupper(from[digits]) : '\0');
    }
    int value = 0;
    bool is_tens = false;
    for (int one; value < 1000 && (one = take_numeral(at)) >= 0; is_tens = one == 10) {
        value = one == 10 ? (value > 0 ? value : 1) * 10 : is_tens ? value + one : value * 10 + one;
    }
    return *at != from ? text_number(arena, value) : NULL;
}

static struct numbers numbers_of(const char *word, struct arena *arena)
{
    struct numbers numbers = {0};
    while (*word != '\0' && numbers.n <= NUMBERS_MOST) {
        bool is_thousands = numbers.n > 0 && str_starts(word, "00"); /* 1 001 */
        const char *number = take_number(&word, arena);
        if (number == NULL) {
            word++;
        } else if (number[0] == '\0' || is_thousands || numbers.n == NUMBERS_MOST) {
            numbers.n = NUMBERS_MOST + 1;
        } else {
            numbers.all[numbers.n++] = number;
        }
    }
    return numbers;
}

/* As sheet_word has it, but a blank between two numbers parts them. */
static const char *word_in(const struct sheet_row *row, int column)
{
    size_t zeros = 0;
    char *text = arena_strdup(
        row->import->arena, spreadsheet_digits(row_cell(row, column), row->import->arena, &zeros));
    for (char *at = text; (at = strchr(at, ' ')) != NULL; at++) {
        *at = isdigit((unsigned char)at[-1]) ? '-' : ' ';
    }
    return sheet_word(row->import->arena, text);
}

/* ---- estates ---- */

/* The one with the longest name that stands in the word; *rest is what follows that. */
static const struct estate *estate_in(struct import *import, const char *word, const char **rest)
{
    struct arena names = {0};
    const struct estate *found = NULL;
    size_t longest = 0;
    for (size_t i = 0; i < import->catalogue->estates_len * LANG_COUNT; i++) {
        const struct estate *estate = &import->catalogue->estates[i / LANG_COUNT];
        if (!str_equal(estate->station, import->request->station)) {
            continue;
        }
        const char *name = sheet_word(&names, text_in(estate->name, (enum lang)(i % LANG_COUNT)));
        const char *at = strstr(word, name);
        if (at != NULL && strlen(name) > longest) {
            found = estate;
            longest = strlen(name);
            *rest = at + longest;
        }
    }
    arena_fini(&names);
    return found;
}

static const char *estates_expected(struct import *import)
{
    const struct catalogue *catalogue = import->catalogue;
    const char *names[12];
    size_t n = 0;
    for (size_t i = 0; i < catalogue->estates_len && n < sizeof names / sizeof names[0]; i++) {
        names[n] = text_in(catalogue->estates[i].name, import->lang);
        n += str_equal(catalogue->estates[i].station, import->request->station);
    }
    return IF(import, MSG_CELL_ESTATE, text_join(import->arena, import->lang, names, n));
}

/* A table without a column for it may name it in its title, if its addresses are bare numbers. */
static const struct estate *take_estate(const struct sheet_row *row, int column, const char **rest)
{
    struct import *import = row->import;
    const char *unused = NULL, *first = *rest;
    const struct estate *estate = estate_in(import, *rest, rest);
    if (row->at[COLUMN_ESTATE] >= 0 &&
        (estate == NULL || row_cell(row, COLUMN_ESTATE)[0] != '\0')) {
        column = COLUMN_ESTATE;
        estate = estate_in(import, sheet_word(import->arena, row_cell(row, column)), &unused);
    } else if (estate == NULL && take_number(&first, import->arena) != NULL) {
        estate = estate_in(import, row->title, &unused);
    }
    if (estate == NULL || !import_may(import, estate->grid)) {
        row_mistake(row, column,
                    estate == NULL ? estates_expected(import) : IT(import, MSG_CELL_OWN_GRID));
        return NULL;
    }
    return estate;
}

/* ---- doors ---- */

/* Of 2单元301, 301, or 2单元5楼1号. */
static bool take_door(const char *const *numbers, size_t n, struct arena *arena,
                      struct address *out)
{
    out->unit = n > 1 ? numbers[0] : out->unit;
    out->room = n == 3           ? arena_printf(arena, "%s%s%s", numbers[1],
                                      strlen(numbers[2]) == 1 ? "0" : "", numbers[2])
                : n > 0 && n < 3 ? numbers[n - 1]
                                 : out->room;
    return n <= 3;
}

static bool take_own_cells(const struct sheet_row *row, struct address *out)
{
    struct import *import = row->import;
    struct numbers unit = numbers_of(word_in(row, COLUMN_UNIT), import->arena);
    struct numbers room = numbers_of(word_in(row, COLUMN_ROOM), import->arena);
    /* 3-2-301 names its building again. */
    size_t skipped =
        room.n == 3 && str_equal(room.all[0], text_number(import->arena, out->building));
    if (row_cell(row, COLUMN_UNIT)[0] != '\0' && unit.n != 1) {
        row_mistake(row, COLUMN_UNIT, IT(import, MSG_CELL_UNIT));
        return false;
    }
    if ((row_cell(row, COLUMN_ROOM)[0] != '\0' && room.n == 0) ||
        !take_door(room.all + skipped, room.n - skipped, import->arena, out) ||
        (unit.n == 1 && room.n > 1 && !str_equal(out->unit, unit.all[0]))) {
        row_mistake(row, COLUMN_ROOM, IT(import, MSG_CELL_ROOM));
        return false;
    }
    out->unit = unit.n == 1 ? unit.all[0] : out->unit;
    return true;
}

bool address_has_columns(const int *at)
{
    return at[COLUMN_ADDRESS] >= 0 || at[COLUMN_BUILDING] >= 0;
}

bool row_address(const struct sheet_row *row, struct address *out)
{
    struct import *import = row->import;
    int column = row->at[COLUMN_BUILDING] >= 0 ? COLUMN_BUILDING : COLUMN_ADDRESS;
    const char *rest = word_in(row, column), *whole = rest;
    struct building building;
    int64_t number = 0;
    *out = (struct address){.unit = "", .room = ""};
    if (column == COLUMN_BUILDING && row->at[COLUMN_ESTATE] < 0 &&
        row_cell(row, COLUMN_ADDRESS)[0] != '\0') {
        whole = word_in(row, COLUMN_ADDRESS);
        out->estate = take_estate(row, COLUMN_ADDRESS, &whole);
        estate_in(import, rest, &rest);
    } else {
        out->estate = take_estate(row, column, &rest);
    }
    if (out->estate == NULL) {
        return false;
    }
    struct numbers numbers = numbers_of(rest, import->arena);
    if (numbers.n == 0 || !take_door(numbers.all + 1, numbers.n - 1, import->arena, out) ||
        !str_to_int(numbers.all[0], 1, INT32_MAX, &number) ||
        !people_building(import->request->store, out->estate->id, (int32_t)number, &building)) {
        const struct estate *of = out->estate;
        row_mistake(row, column,
                    IF(import, MSG_CELL_BUILDING, text_in(of->name, import->lang),
                       text_number(import->arena, of->buildings[0].first),
                       text_number(import->arena, of->buildings[of->buildings_len - 1].last)));
        return false;
    }
    if (numbers.n == 2 && strstr(rest, text_get(LANG_ZH, MSG_CELL_UNIT_WORD)) != NULL) {
        *out = (struct address){.estate = out->estate, .unit = out->room, .room = ""};
    }
    out->building = (int32_t)number;
    return take_own_cells(row, out);
}
