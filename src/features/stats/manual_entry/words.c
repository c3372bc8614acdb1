/* Months, numbers and grids as offices write them into cells. */
#include <stdlib.h>
#include <string.h>

#include "base/ascii.h"
#include "base/str.h"
#include "core/i18n/msg/figures.h"
#include "core/i18n/msg/register.h"
#include "features/stats/manual_entry/sheets.h"

#define DIGITS "0123456789"
enum { LAST_YEAR = 2099, MONTHS = 12, TEN = 10, NUMBER_DIGITS_MOST = 12, HOUR_MINUTES = 60 };

const char *cell_word(struct arena *arena, struct cell cell)
{
    if (cell.is_number && strlen(cell.text) > 15) {
        return arena_printf(arena, "%.15g", strtod(cell.text, NULL));
    }
    /* Exports add midnight to a date. */
    const char *word = sheet_word(arena, cell.text), *midnight = strstr(word, "00:00:00");
    return midnight != NULL && midnight > word && str_equal(midnight, "00:00:00")
               ? arena_strndup(arena, word, strlen(word) - strlen(midnight) - (midnight[-1] == 't'))
               : word;
}

int word_take(const char **at, enum msg words)
{
    size_t longest = 0;
    int found = -1;
    for (int lang = 0; lang < LANG_COUNT; lang++) {
        const char *one = text_get((enum lang)lang, words);
        for (int i = 0; *one != '\0'; i++, one += *one == ';') {
            size_t len = strcspn(one, ";");
            if (len > longest && strncmp(*at, one, len) == 0) {
                longest = len;
                found = i;
            }
            one += len;
        }
    }
    *at += longest;
    return found;
}

static bool takes(const char **at, enum msg words)
{
    return word_take(at, words) >= 0;
}

bool word_has(const char *word, enum msg words)
{
    for (; *word != '\0'; word++) {
        if (takes(&word, words)) {
            return true;
        }
    }
    return false;
}

/* ---- months ---- */

/* 2024, 二〇二四, 十二. Returns how many signs it had, of 十二 as of 12; 0: there is none. */
static int take_number(const char **at, int *out)
{
    int signs = 0, numeral = 0;
    *out = 0;
    for (; signs < 9 && **at >= '0' && **at <= '9'; signs++) {
        *out = *out * TEN + *(*at)++ - '0';
    }
    if (signs > 0) {
        return signs;
    }
    for (bool has_ten = false; signs < 9 && (numeral = word_take(at, MSG_SHEET_NUMERALS)) >= 0;
         signs++) {
        *out = numeral == TEN ? (signs > 0 ? *out : 1) * TEN
                              : *out * (has_ten ? 1 : TEN) + (numeral > TEN ? 0 : numeral);
        has_ten = numeral == TEN;
    }
    return signs;
}

static bool set_months(struct when *out, int first, int last)
{
    bool is_good = first >= 1 && first <= last && last <= MONTHS;
    out->first = is_good ? first : 0;
    out->last = is_good ? last : 0;
    return is_good;
}

/* What a year may be followed by. is_due: a bare number is a month. */
static bool take_months(const char **word, bool is_due, struct when *out)
{
    const char *at = *word, *behind = NULL;
    int n = word_take(&at, MSG_SHEET_HALVES), until = 0;
    bool is_good = false;
    if (n >= 0) {
        is_good = set_months(out, n * 6 + 1, n * 6 + 6);
    } else if (takes(&at, MSG_SHEET_ALL_YEAR)) {
        is_good = set_months(out, 1, MONTHS);
    } else if (takes(&at, MSG_SHEET_FIRST_MONTH)) {
        is_good = set_months(out, 1, 1);
    } else if ((n = word_take(&at, MSG_SHEET_MONTH_NAMES)) >= 0) {
        is_good = (*at < 'a' || *at > 'z') && set_months(out, n + 1, n + 1);
    } else {
        bool is_q = *at == 'q', is_nth = takes(&at, MSG_SHEET_NTH);
        if (is_q && ascii_count_digits(at) == strlen("22024")) { /* Q2 2024 without its blank */
            n = *at++ - '0';
        } else if (take_number(&at, &n) == 0 || n > MONTHS) {
            return false;
        }
        if (takes(&at, MSG_SHEET_QUARTER) || is_q) {
            is_good = set_months(out, n * 3 - 2, n * 3);
        } else if (!is_nth) {
            bool has_word = takes(&at, MSG_SHEET_MONTH);
            behind = at;
            bool is_range = takes(&behind, MSG_SHEET_UNTIL) && take_number(&behind, &until) > 0 &&
                            takes(&behind, MSG_SHEET_MONTH);
            at = is_range ? behind : at;
            is_good = (has_word || is_range || is_due) && set_months(out, n, is_range ? until : n);
        }
    }
    *word = is_good ? at : *word;
    return is_good;
}

static bool is_year(int n)
{
    return n >= SUPPLEMENT_FIRST_YEAR && n <= LAST_YEAR;
}

/* A year with its months, a year, or months. */
static bool take_when(const char **word, struct when *out)
{
    const char *at = *word;
    int n = 0, signs = take_number(&at, &n);
    bool has_word = takes(&at, MSG_SHEET_YEAR);
    *out = (struct when){0};
    if (signs == 6 && is_year(n / 100)) {
        out->year = n / 100;
        *word = at;
        return set_months(out, n % 100, n % 100);
    }
    if (signs == 4 ? !is_year(n) : signs != 2 || !has_word || n < TEN) {
        return take_months(word, false, out);
    }
    out->year = signs == 2 ? SUPPLEMENT_FIRST_YEAR + n : n;
    *word = at;
    bool has_sign = *at != '\0' && strchr("-./", *at) != NULL;
    at += has_sign;
    if (take_months(&at, has_sign, out)) {
        out->is_tenth = str_equal(*word, ".1");
        *word = at;
    }
    return true;
}

/* Only its first and its last day stand for a month. */
static bool is_month(struct date date, struct when *out)
{
    *out = (struct when){date.year, date.month, date.month, false};
    return is_year(date.year) && date_is_valid(date) &&
           (date.day == 1 || date_of_day(day_of_date(date) + 1).day == 1);
}

bool when_read(const struct workbook *book, const char *word, struct when *out)
{
    day_number day = 0;
    int n = 0;
    if (ascii_count_digits(word) == 5) {
        return workbook_day(book, word, &day) && is_month(date_of_day(day), out);
    }
    if (ascii_count_digits(word) == 8 && take_number(&word, &n) == 8) {
        return *word == '\0' && is_month((struct date){n / 10000, n / 100 % 100, n % 100}, out);
    }
    bool is_named = word[0] >= 'a' && word[0] <= 'z';
    if (!take_when(&word, out)) {
        return false;
    }
    word += *word != '\0' && strchr("-./", *word) != NULL;
    int signs = take_number(&word, &n);
    if (signs > 0 && is_named) { /* Mar-24 is how a spreadsheet writes 2024年3月 into a CSV. */
        out->year = signs == 2 ? SUPPLEMENT_FIRST_YEAR + n : n;
        return *word == '\0' && is_year(out->year);
    }
    if (signs > 0) {
        (void)takes(&word, MSG_SHEET_DAY);
        return *word == '\0' && out->first == out->last &&
               is_month((struct date){out->year, out->first, n}, out);
    }
    return *word == '\0';
}

static void add_when(struct when one, struct when *out)
{
    if (one.year != 0) {
        out->year = out->year == 0 || out->year == one.year ? one.year : -1;
    }
    if (one.first != 0) {
        bool agrees = out->first == 0 || (out->first == one.first && out->last == one.last);
        out->first = agrees ? one.first : -1;
        out->last = agrees ? one.last : -1;
    }
}

/* Not “may” or “sep=”, nor a day within a month, which tells when the table was made. */
static bool is_meant(const char *word, const char *behind, struct when when)
{
    const char *at = behind + (*behind != '\0' && strchr("-./", *behind) != NULL);
    int day = 0, signs = when.first != 0 && when.first == when.last ? take_number(&at, &day) : 0;
    if (when.year == 0 && word_take(&word, MSG_SHEET_MONTH_NAMES) >= 0) {
        return signs == 4;
    }
    if (when.year == 0 || signs == 0 || (*at != '\0' && word_take(&at, MSG_SHEET_UNTIL) >= 0)) {
        return true;
    }
    return is_month((struct date){when.year, when.first, day}, &when);
}

void when_find(const struct workbook *book, const char *word, struct when *out)
{
    struct when one;
    if (when_read(book, word, &one)) {
        add_when(one, out);
        return;
    }
    while (*word != '\0') {
        const char *at = word;
        int n = 0;
        if (take_when(&at, &one)) {
            if (is_meant(word, at, one)) {
                add_when(one, out);
            }
            word = at;
        } else if (take_number(&word, &n) == 0) {
            /* Not into the middle of an English word. */
            size_t letters = strspn(word, "abcdefghijklmnopqrstuvwxyz");
            word += letters > 0 ? letters : 1;
        }
    }
}

/* ---- numbers ---- */

int unit_take_power(const char **word)
{
    /* In the order of the message's words. */
    static const int powers[] = {2, 3, 4, 5, 6, 7, 8, 2, 3, 6};
    int which = word_take(word, MSG_SHEET_MULTIPLIERS);
    return which >= 0 && (size_t)which < sizeof powers / sizeof powers[0] ? powers[which] : 0;
}

bool unit_read(const char *word, struct quantity *out)
{
    struct quantity unit = {.n = out->n, .power = unit_take_power(&word)};
    unit.word = word;
    unit.unit = sheet_is_among(word, MSG_SHEET_HOURS)     ? QUANTITY_HOURS
                : sheet_is_among(word, MSG_SHEET_MINUTES) ? QUANTITY_MINUTES
                : sheet_is_among(word, MSG_SHEET_PIECES)  ? QUANTITY_PIECES
                                                          : QUANTITY_BARE;
    bool is_unit = unit.unit != QUANTITY_BARE || (unit.power > 0 && word[0] == '\0');
    *out = is_unit ? unit : *out;
    return is_unit;
}

void unit_read_declared(const char *word, struct quantity *out)
{
    if (!unit_read(word, out) && word_has(word, MSG_SHEET_MULTIPLIERS)) {
        *out = (struct quantity){.is_unclear = true, .word = word};
    }
}

/* 1 204 is one number, 12 15 are two. */
static bool has_two_numbers(const char *text)
{
    for (const char *at = text; (at = strchr(at, ' ')) != NULL; at++) {
        size_t digits = ascii_count_digits(at + 1);
        if (strchr(DIGITS, at[-1]) != NULL && digits > 0 && digits != 3) {
            return true;
        }
    }
    return false;
}

static bool take_decimal(const char **word, double *out)
{
    const char *at = *word;
    size_t digits = ascii_count_digits(at), all = digits;
    bool has_groups = digits <= 3 && at[0] != '0';
    double n = 0, place = 1;
    for (bool is_first = true;
         is_first || (has_groups && *at == ',' && ascii_count_digits(at + 1) == 3);
         is_first = false) {
        at += !is_first;
        all += is_first ? 0 : 3;
        for (; *at >= '0' && *at <= '9'; at++) {
            n = n * TEN + (*at - '0');
        }
    }
    size_t places = *at == '.' ? ascii_count_digits(at + 1) : 0;
    if (places > 0) {
        for (at++; *at >= '0' && *at <= '9'; at++) {
            place /= TEN;
            n += place * (*at - '0');
        }
    }
    /* 1.204E+03 has all its digits; 1.2E+03 may have been the same. */
    if (str_starts(at, "e+0") && ascii_count_digits(at + 3) == 1 &&
        (size_t)(at[3] - '0') <= places) {
        for (int power = at[3] - '0'; power > 0; power--) {
            n *= TEN;
        }
        at += 4;
    }
    *word = at;
    *out = n;
    return digits > 0 && all <= NUMBER_DIGITS_MOST;
}

bool quantity_read(struct arena *arena, struct cell cell, struct quantity *out)
{
    const char *word = cell_word(arena, cell);
    double minutes = 0;
    *out = (struct quantity){0};
    word += *word == '\'';
    if (cell.is_date || has_two_numbers(cell.text) || !take_decimal(&word, &out->n)) {
        return false;
    }
    if (*word == '\0' || unit_read(word, out)) {
        return true;
    }
    bool is_clock = *word == ':' && ascii_count_digits(word + 1) == 2;
    word += is_clock;
    if ((!is_clock && !takes(&word, MSG_SHEET_HOURS)) || !take_decimal(&word, &minutes) ||
        minutes >= HOUR_MINUTES) {
        return false;
    }
    *out = (struct quantity){.n = out->n * HOUR_MINUTES + minutes, .unit = QUANTITY_MINUTES};
    return is_clock ? *word == '\0' || str_equal(word, ":00")
                    : sheet_is_among(word, MSG_SHEET_MINUTES);
}

/* ---- grids ---- */

const char *grid_read(const struct import *import, const char *word, struct arena *arena)
{
    const struct catalogue *catalogue = import->catalogue;
    const struct station *station = catalogue_find_station(catalogue, import->request->station);
    size_t len = strlen(word);
    for (const struct grid *grid = catalogue->grids;
         len > 0 && grid < catalogue->grids + catalogue->grids_len; grid++) {
        for (int lang = 0; lang < LANG_COUNT && str_equal(grid->station, station->id); lang++) {
            const char *name = sheet_word(arena, text_in(grid->name, (enum lang)lang));
            /* 银发 for 银发网格; but a number is no name. */
            if (str_equal(word, grid->id) ||
                (str_starts(name, word) &&
                 (name[len] == '\0' || (ascii_count_digits(word) < len &&
                                        sheet_is_among(name + len, MSG_COLUMN_GRID))))) {
                return grid->id;
            }
        }
    }
    return len > 0 && (sheet_is_among(word, MSG_COLUMN_WHOLE) ||
                       str_equal(word, sheet_word(arena, station->name.zh)))
               ? ""
               : NULL;
}

const char *grid_find(const struct import *import, const char *word, struct arena *arena)
{
    const struct catalogue *catalogue = import->catalogue;
    const char *found = grid_read(import, word, arena);
    size_t n = 0;
    if (found != NULL) {
        return found;
    }
    for (const struct grid *grid = catalogue->grids; grid < catalogue->grids + catalogue->grids_len;
         grid++) {
        const char *name = sheet_word(arena, grid->name.zh), *at = strstr(word, name);
        const char *before = at != NULL && at - word >= 3 ? at - 3 : "";
        /* 网格1 is not in 网格12, nor 一网格 in 十一网格. */
        if (str_equal(grid->station, import->request->station) && at != NULL &&
            ascii_count_digits(at + strlen(name)) * ascii_count_digits(name + strlen(name) - 1) ==
                0 &&
            (at == word || ascii_count_digits(at - 1) < 2) &&
            word_take(&before, MSG_SHEET_NUMERALS) != TEN) {
            found = grid->id;
            n++;
        }
    }
    return n == 1 ? found : NULL;
}

const char *grids_expected(struct import *import)
{
    const struct catalogue *catalogue = import->catalogue;
    const char **names = arena_array(import->arena, catalogue->grids_len, sizeof *names);
    size_t n = 0;
    for (size_t i = 0; i < catalogue->grids_len; i++) {
        names[n] = text_in(catalogue->grids[i].name, import->lang);
        n += str_equal(catalogue->grids[i].station, import->request->station);
    }
    return IF(import, MSG_CELL_GRID, text_join(import->arena, import->lang, names, n));
}
