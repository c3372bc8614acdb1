/* What the cells of a row mean. */
#include <ctype.h>
#include <stdlib.h>
#include <string.h>

#include "base/str.h"
#include "base/utf8.h"
#include "core/parse/sign.h"
#include "core/parse/value.h"
#include "features/residents/sheet.h"

#define DIGITS "0123456789"
enum { NAME_MOST = 30, QUOTED_MOST = 24, OLDEST_YEARS = 120, SURELY_ROUNDED = 5 /* zeros */ };

const char *sheet_word(struct arena *arena, const char *text)
{
    size_t len = strlen(text), n = 0;
    char *word = arena_alloc(arena, len + 1); /* no sign grows by it */
    for (size_t i = 0, bytes = 0; i < len; i += bytes) {
        uint32_t sign = sign_meant(utf8_next(text + i, len - i, &bytes));
        if (sign != ' ') {
            n += utf8_put(sign < 0x80 ? (uint32_t)tolower((int)sign) : sign, word + n);
        }
    }
    return word;
}

bool sheet_is_among(const char *word, enum msg words)
{
    size_t len = strlen(word);
    for (int lang = 0; lang < LANG_COUNT; lang++) {
        for (const char *at = text_get((enum lang)lang, words); *at != '\0'; at += *at == ';') {
            size_t one = strcspn(at, ";");
            if (one == len && memcmp(at, word, len) == 0) {
                return true;
            }
            at += one;
        }
    }
    return false;
}

static struct cell cell_of(const struct sheet_row *row, int column)
{
    return sheet_cell(row->sheet, row->row, (size_t)row->at[column]);
}

const char *row_cell(const struct sheet_row *row, int column)
{
    struct arena *arena = row->import->arena;
    const char *text = cell_of(row, column).text;
    return strlen(text) <= 12 && sheet_is_among(sheet_word(arena, text), MSG_CELL_NOTHING) ? ""
                                                                                           : text;
}

const char *row_place(const struct sheet_row *row, int column)
{
    struct arena *arena = row->import->arena;
    const char *cell = sheet_cell_name(row->row, (size_t)row->at[column], arena);
    return row->sheet->name[0] != '\0' ? arena_printf(arena, "%s %s", row->sheet->name, cell)
                                       : cell;
}

static void tell(const struct sheet_row *row, int column, const char *text)
{
    import_tell(row->import, IMPORT_MISTAKE, row_place(row, column), text);
}

void row_mistake(const struct sheet_row *row, int column, const char *expected)
{
    const char *text = cell_of(row, column).text;
    size_t len = 0, bytes = 0;
    for (int i = 0; i < QUOTED_MOST && text[len] != '\0'; i++, len += bytes) {
        utf8_next(text + len, strlen(text + len), &bytes);
    }
    tell(row, column,
         len == 0 ? IF(row->import, MSG_CELL_EMPTY, expected)
                  : IF(row->import, MSG_CELL_WRONG, arena_strndup(row->import->arena, text, len),
                       expected));
}

static bool is_chinese_at(const char *text)
{
    size_t bytes = 0;
    return utf8_is_chinese(utf8_next(text, strlen(text), &bytes));
}

/* Lists pad names of two characters with a blank, so that they are as wide as those of three. */
const char *row_name(const struct sheet_row *row, int column)
{
    const char *text = row_cell(row, column);
    size_t len = strlen(text), n = 0;
    char *name = arena_alloc(row->import->arena, len + 1);
    if (utf8_count(text) > NAME_MOST || sheet_is_among(text, MSG_CELL_DITTO) ||
        (len > 0 && strchr("#?" DIGITS, text[0]) != NULL)) {
        row_mistake(row, column, IT(row->import, MSG_CELL_NAME));
        return "";
    }
    for (size_t i = 0; i < len; i++) {
        if (text[i] != ' ' || !is_chinese_at(text + i + 1) || !is_chinese_at(text)) {
            name[n++] = text[i];
        }
    }
    return name;
}

/* Of several numbers in one cell the first is taken. */
const char *row_phone(const struct sheet_row *row, int column)
{
    struct arena *arena = row->import->arena;
    const char *word = typed_word(arena, row_cell(row, column)), *phone = "";
    size_t zeros = 0, n = 0;
    if (word[0] == '\0') {
        return "";
    }
    size_t first = strcspn(word, "/,;");
    first = strspn(word, DIGITS) == 11 && word[11] == ' ' && strlen(word) > 18 ? 11 : first;
    if (word[first] != '\0' && word[0] != '#') { /* #N/A is not two */
        import_tell(row->import, IMPORT_REMARK, row_place(row, column),
                    IT(row->import, MSG_CELL_FIRST_PHONE));
    }
    word = spreadsheet_digits(arena_strndup(arena, word, first), arena, &zeros);
    bool is_number = cell_of(row, column).is_number;
    if (is_number ? strlen(word) > SURELY_ROUNDED &&
                        strspn(word + strlen(word) - SURELY_ROUNDED, "0") == SURELY_ROUNDED
                  : zeros > 0) {
        row_mistake(row, column, IT(row->import, MSG_CELL_LOST));
        return "";
    }
    char *digits = arena_alloc(arena, strlen(word) + 2);
    for (bool is_read = typed_phone(arena, word, &phone) == TYPED_READ; is_read && *phone;
         phone++) {
        digits[n] = *phone;
        n += *phone != '-';
    }
    /* A mobile number, or a landline's with or without its area code. */
    if (digits[0] == '1' ? n != 11 : digits[0] == '0' ? n < 7 : n < 7 || n > 8) {
        row_mistake(row, column, IT(row->import, MSG_CELL_PHONE));
        return "";
    }
    return digits;
}

static const char *birth_words(day_number day, day_number today, struct arena *arena)
{
    char text[DATE_TEXT_SIZE];
    if (day > today || date_of_day(today).year - date_of_day(day).year > OLDEST_YEARS) {
        return NULL;
    }
    date_write(day, text);
    return arena_strdup(arena, text);
}

const char *birth_read(const char *text, day_number today, struct arena *arena)
{
    const char *word = typed_word(arena, text);
    day_number day = 0;
    bool has_year = false;
    if (typed_date(word, today, &day, &has_year) == TYPED_READ) {
        return has_year ? birth_words(day, today, arena) : NULL;
    }
    /* A year and a month: what becomes a date with a day behind it. */
    size_t len = strlen(word);
    const char *first = len == 6 && strspn(word, DIGITS) == 6              ? "01"
                        : len > 0 && isdigit((unsigned char)word[len - 1]) ? "-1"
                                                                           : "1";
    const char *born = typed_date(arena_printf(arena, "%s%s", word, first), today, &day,
                                  &has_year) == TYPED_READ &&
                               has_year && date_of_day(day).day == 1
                           ? birth_words(day, today, arena)
                           : NULL;
    return born != NULL ? arena_strndup(arena, born, strlen("1941-03")) : NULL;
}

const char *row_birth(const struct sheet_row *row, int column)
{
    struct import *import = row->import;
    const char *text = row_cell(row, column), *born = NULL;
    size_t whole = strspn(text, DIGITS), zeros = 0;
    bool is_number = cell_of(row, column).is_number;
    day_number day = 0;
    if (text[0] == '\0') {
        return "";
    }
    /* A year is no count of days, and the number 1941.1 may have been October. */
    if (whole == 4 && text[0] <= '2') {
        born = is_number && str_equal(text + whole, ".1")
                   ? NULL
                   : birth_read(text, import->today, import->arena);
    } else if ((is_number || whole == 5) && workbook_day(&import->book, text, &day)) {
        born = whole >= 4 ? birth_words(day, import->today, import->arena) : NULL;
    } else {
        born = birth_read(spreadsheet_digits(text, import->arena, &zeros), import->today,
                          import->arena);
    }
    if (born == NULL) {
        row_mistake(row, column, IT(import, MSG_CELL_DATE));
    }
    return born != NULL ? born : "";
}

int32_t row_count(const struct sheet_row *row, int column, int32_t most)
{
    struct arena *arena = row->import->arena;
    const char *word = sheet_word(arena, row_cell(row, column));
    size_t digits = strspn(word, DIGITS), zeros = 0;
    int64_t n = 0;
    word = sheet_is_among(word + digits, MSG_CELL_MEASURES)
               ? arena_strndup(arena, word, digits)
               : spreadsheet_digits(word, arena, &zeros);
    if (row_cell(row, column)[0] != '\0' && !str_to_int(word, 0, most, &n)) {
        row_mistake(row, column, IF(row->import, MSG_CELL_COUNT, text_number(arena, most)));
    }
    return (int32_t)n;
}

/* GB 11643: the last of 18 signs checks the others. */
static bool is_checked(const char *number)
{
    int sum = 0;
    for (int i = 0; i < 17; i++) {
        sum = (sum + number[i] - '0') * 2 % 11;
    }
    return number[17] == "10x98765432"[sum];
}

/* The cell is never quoted, so that the number stands on no page and in no log. One that is masked
 * with stars tells nothing. */
void row_identity(const struct sheet_row *row, int column, const char **born, const char **sex)
{
    struct import *import = row->import;
    const char *word = sheet_word(import->arena, row_cell(row, column));
    word += word[0] == '\'';
    size_t len = strlen(word), digits = strspn(word, DIGITS);
    const char *date = NULL;
    *born = *sex = "";
    if (len == 0 || strchr(word, '*') != NULL) {
        return;
    }
    if (strstr(word, "e+") != NULL || (cell_of(row, column).is_number && len != 15)) {
        tell(row, column, IF(import, MSG_CELL_UNQUOTED, IT(import, MSG_CELL_LOST)));
        return;
    }
    if (len == 18 && digits >= 17 && is_checked(word)) {
        date = birth_read(arena_strndup(import->arena, word + 6, 8), import->today, import->arena);
    } else if (len == 15 && digits == 15) {
        date = birth_read(arena_printf(import->arena, "19%.6s", word + 6), import->today,
                          import->arena);
    }
    if (date == NULL) {
        tell(row, column, IF(import, MSG_CELL_UNQUOTED, IT(import, MSG_CELL_IDENTITY)));
        return;
    }
    *born = date;
    *sex = (word[len == 18 ? 16 : 14] - '0') % 2 != 0 ? "m" : "f";
}
