#include "features/stats/manual_entry/events.h"

#include <string.h>

#include "base/ascii.h"
#include "base/str.h"
#include "base/utf8.h"
#include "core/i18n/msg/figures.h"
#include "core/i18n/msg/register.h"
#include "core/parse/value.h"
#include "features/teams/content.h"
#include "features/teams/recap.h"

enum { HOUR_MINUTES = 60, HOURS_AT_MOST = 12, SHORTEST_MINUTES = 10, NAME_LEAST = 3 };

static struct cell cell_of(const struct sheet_row *row, int column)
{
    return sheet_cell(row->sheet, row->row, (size_t)row->at[column]);
}

/* What the sheet's name and the rows above its header say, but for when it was filled in. */
static struct when read_titles(const struct sheet_row *row, struct arena *scratch,
                               const char **grid)
{
    struct import *import = row->import;
    const struct sheet *sheet = row->sheet;
    const char *word = sheet_word(scratch, sheet->name);
    struct when when = {0};
    *grid = NULL;
    for (size_t i = 0; word != NULL; i++) {
        struct spot spot = {sheet, i / sheet->columns, i % sheet->columns};
        struct cell cell = sheet_cell(sheet, spot.row, spot.column);
        if (word[0] != '\0') {
            when_find(&import->book, word, &when);
            *grid = *grid != NULL ? *grid : grid_find(import, word, scratch);
        }
        word = spot.row >= row->header ? NULL
               : cell.text[0] == '\0' || cell.is_merged || spot_is_stamp(spot, scratch)
                   ? ""
                   : cell_word(scratch, cell);
    }
    return when;
}

/* A sheet can have a title for each year or grid, between its rows. */
static void follow_titles(const struct sheet_row *row, struct arena *scratch,
                          struct event_titles *titles)
{
    const struct sheet *sheet = row->sheet;
    struct when when = {0};
    for (size_t i = (titles->row + 1) * sheet->columns; i < row->row * sheet->columns; i++) {
        struct spot spot = {sheet, i / sheet->columns, i % sheet->columns};
        struct cell cell = sheet_cell(sheet, spot.row, spot.column);
        if (cell.text[0] == '\0' || cell.is_merged || cell.is_number ||
            spot_is_stamp(spot, scratch)) {
            continue;
        }
        const char *word = cell_word(scratch, cell);
        if (!word_has(word, MSG_COLUMN_SUM)) {
            const char *grid = grid_find(row->import, word, scratch);
            when_find(&row->import->book, word, &when);
            titles->grid = grid != NULL ? grid : titles->grid;
        }
    }
    titles->year = when.year != 0 ? when.year : titles->year;
    titles->row = row->row;
}

/* ---- what it was ---- */

/* How well a name fits: wholly, or by its length where it stands within the title. */
static size_t fit(const char *word, struct text name, bool may_be_part, struct arena *scratch)
{
    size_t best = 0;
    for (int lang = 0; lang < LANG_COUNT; lang++) {
        const char *own = sheet_word(scratch, text_in(name, (enum lang)lang));
        bool is_part = may_be_part && lang == LANG_ZH && utf8_count(own) >= NAME_LEAST &&
                       strstr(word, own) != NULL;
        size_t how = str_equal(word, own) ? SIZE_MAX : is_part ? strlen(own) : 0;
        best = how > best ? how : best;
    }
    return best;
}

/* One that fits two as well is of neither. */
static void find_programme(struct event_row *out, struct arena *scratch)
{
    const struct import *import = out->row->import;
    const struct catalogue *catalogue = import->catalogue;
    size_t best = 0;
    for (size_t i = 0; i < catalogue->series_len + catalogue_len(catalogue, CONTENT_OCCASION);
         i++) {
        const struct series *series = i < catalogue->series_len ? &catalogue->series[i] : NULL;
        const struct occasion *occasion =
            series != NULL ? catalogue_occasion_of(catalogue, series->id)
                           : &catalogue_occasions(catalogue)[i - catalogue->series_len];
        struct text name = series != NULL ? series->name : occasion->name;
        size_t how = fit(out->word, name, series != NULL || occasion->series.len == 0, scratch);
        if (how == 0 || how < best || (how == best && series == NULL) ||
            !catalogue_is_for(series != NULL ? series->station : occasion->station,
                              import->request->station)) {
            continue;
        }
        out->programme = how == best ? "" : series != NULL ? series->id : occasion->id;
        out->programme_name = name;
        out->is_confidential = how > best && ((series != NULL && series->is_confidential) ||
                                              (occasion != NULL && occasion->is_confidential));
        best = how;
    }
}

static void read_name(struct event_row *out, struct arena *scratch)
{
    const struct sheet_row *row = out->row;
    out->title = row_cell(row, out->name_column);
    out->word = sheet_word(row->import->arena, out->title);
    if (out->word[0] == '\0' || utf8_count(out->title) > RECAP_WORDS_MOST ||
        sheet_is_among(out->word, MSG_CELL_DITTO) || out->word[0] == '#') {
        row_mistake(row, out->name_column, IT(row->import, MSG_CELL_EVENT));
    } else {
        find_programme(out, scratch);
    }
}

/* ---- when ---- */

/* From 9:00-11:00; -1: it is nothing of the kind. */
static int64_t minutes_between(const char *word, struct arena *scratch)
{
    for (const char *at = word; *at != '\0'; at++) {
        const char *behind = at;
        int32_t from = 0, until = 0;
        if (word_take(&behind, MSG_SHEET_UNTIL) >= 0 &&
            typed_clock(typed_word(scratch, arena_strndup(scratch, word, (size_t)(at - word))),
                        &from) == TYPED_READ &&
            typed_clock(typed_word(scratch, behind), &until) == TYPED_READ && until > from) {
            return (until - from) / MINUTE_S;
        }
    }
    return -1;
}

/* 9:00, 下午, 9点-11点 */
static bool is_time_of_day(const char *word)
{
    const char *at = word + strspn(word, " t");
    size_t digits = ascii_count_digits(at);
    return word_take(&at, MSG_SHEET_DAY_PARTS) >= 0 ||
           (digits > 0 && digits <= 2 &&
            (at[digits] == ':' || (at += digits, word_take(&at, MSG_SHEET_O_CLOCK) >= 0)));
}

/* A date, with what follows it of the time of day. */
static enum msg read_day(struct event_row *out, const char *word, int year, struct arena *scratch)
{
    day_number january = day_of_date((struct date){year > 0 ? year : SUPPLEMENT_FIRST_YEAR, 1, 1});
    size_t month = ascii_count_digits(word), len = strlen(word);
    bool has_year = true;
    if (month == 5) {
        return workbook_day(&out->row->import->book, word, &out->day) ? MSG_COUNT
                                                                      : MSG_CELL_EVENT_DATE;
    }
    /* 3.15 under a year is month and day, and 3.1 may have been 3.10. */
    if (month > 0 && month <= 2 && word[month] == '.' &&
        ascii_count_digits(word + month + 1) == len - month - 1 && year > 0) {
        bool is_text =
            !cell_of(out->row, out->date_column).is_number && out->row->sheet->name[0] != '\0';
        if (len == month + 2 && word[len - 1] <= '3' && !is_text) {
            return MSG_CELL_EVENT_TENTH;
        }
        word = arena_printf(scratch, "%d.%s", year, word);
        len = strlen(word);
    }
    for (size_t end = len < 64 ? len : 0; end > 0; end--) {
        if ((end == len ||
             (ascii_count_digits(word + end - 1) < 2 && is_time_of_day(word + end))) &&
            typed_date(typed_word(scratch, arena_strndup(scratch, word, end)), january, &out->day,
                       &has_year) == TYPED_READ) {
            out->minutes = minutes_between(word + end, scratch);
            return has_year || year > 0 ? MSG_COUNT : MSG_CELL_EVENT_YEAR;
        }
    }
    return MSG_CELL_EVENT_DATE;
}

static void read_date(struct event_row *out, int year, struct arena *scratch)
{
    const struct sheet_row *row = out->row;
    struct cell cell = cell_of(row, out->date_column);
    size_t zeros = 0;
    const char *word = cell.is_number ? cell_word(scratch, cell) : typed_word(scratch, cell.text);
    if (ascii_count_digits(word) == 8) {
        word = spreadsheet_digits(word, scratch, &zeros);
    }
    enum msg wrong = read_day(out, word, year, scratch);
    if (wrong == MSG_COUNT &&
        (out->day > row->import->today || date_of_day(out->day).year < SUPPLEMENT_FIRST_YEAR)) {
        wrong = MSG_CELL_EVENT_DATE;
    }
    if (wrong != MSG_COUNT) {
        row_mistake(row, out->date_column, IT(row->import, wrong));
    }
    if (out->minutes < 0 && out->date_column != EVENT_TIME) {
        out->minutes = minutes_between(cell_of(row, EVENT_TIME).text, scratch);
    }
}

/* A bare number is of the unit in its heading; else hours up to 12, and minutes from 25. Nobody
 * knows how many hours a day of an event has, so other units are asked about. */
static void read_length(struct event_row *out, struct arena *scratch)
{
    const struct sheet_row *row = out->row;
    const char *heading =
        cell_word(scratch, sheet_cell(row->sheet, row->header, (size_t)row->at[EVENT_LENGTH]));
    struct quantity length;
    if (row_cell(row, EVENT_LENGTH)[0] == '\0') {
        return;
    }
    bool is_good = quantity_read(scratch, cell_of(row, EVENT_LENGTH), &length);
    if (length.unit == QUANTITY_BARE) {
        const char *within = heading + strcspn(heading, "(");
        length.unit = word_has(heading, MSG_SHEET_OTHER_LENGTHS) ? QUANTITY_BARE
                      : word_has(heading, MSG_SHEET_MINUTES)     ? QUANTITY_MINUTES
                      : word_has(within, MSG_SHEET_HOURS) || length.n <= HOURS_AT_MOST
                          ? QUANTITY_HOURS
                      : length.n > 2 * HOURS_AT_MOST ? QUANTITY_MINUTES
                                                     : QUANTITY_BARE;
    }
    double minutes = length.n * (length.unit == QUANTITY_HOURS ? HOUR_MINUTES : 1);
    /* Less is a time of day that a spreadsheet has saved as a part of a day, without its format. */
    if (!is_good || length.unit < QUANTITY_HOURS || length.power > 0 ||
        minutes < SHORTEST_MINUTES || minutes > RECAP_MINUTES_MAX) {
        row_mistake(row, EVENT_LENGTH, IT(row->import, MSG_CELL_MINUTES));
    } else {
        out->minutes = (int64_t)(minutes + 0.5);
    }
}

/* ---- how many, and where ---- */

/* A rough count will do, as on the form: 约30人, 30余人. */
static void read_came(struct event_row *out, struct arena *scratch)
{
    const struct sheet_row *row = out->row;
    struct import *import = row->import;
    struct cell cell = cell_of(row, EVENT_CAME);
    struct quantity came;
    if (row_cell(row, EVENT_CAME)[0] == '\0') {
        return;
    }
    bool is_exact = quantity_read(scratch, cell, &came), is_good = is_exact;
    if (!is_exact && word_has(cell_word(scratch, cell), MSG_SHEET_ROUGH)) {
        const char *at = cell_word(scratch, cell);
        char *plain = arena_alloc(scratch, strlen(at) + 1);
        for (size_t n = 0; *at != '\0';) {
            /* 20+5 is not 205. */
            if (word_take(&at, MSG_SHEET_ROUGH) < 0) {
                plain[n++] = *at++;
            } else if (n > 0) {
                plain[n++] = ' ';
            }
        }
        is_good = strchr(plain, ' ') == NULL || ascii_count_digits(strchr(plain, ' ') + 1) == 0;
        is_good = is_good && quantity_read(scratch, (struct cell){.text = plain}, &came);
    }
    const char *heading =
        cell_word(scratch, sheet_cell(row->sheet, row->header, (size_t)row->at[EVENT_CAME]));
    if (came.unit == QUANTITY_BARE && word_has(heading, MSG_SHEET_MULTIPLIERS)) {
        row_mistake(row, EVENT_CAME, IT(import, MSG_CELL_UNIT_UNCLEAR));
        return;
    }
    if (!is_good || came.unit > QUANTITY_PIECES || came.power > 0 || came.n > RECAP_CAME_MAX ||
        came.n - (double)(int64_t)(came.n + 1e-6) > 1e-6) {
        row_mistake(row, EVENT_CAME,
                    IF(import, MSG_CELL_COUNT, text_number(import->arena, RECAP_CAME_MAX)));
        return;
    }
    out->came = (int64_t)(came.n + 1e-6);
    if (!is_exact) {
        import_tell(import, IMPORT_REMARK, row_place(row, EVENT_CAME),
                    IF(import, MSG_IMPORT_ROUGH, cell.text, text_number(import->arena, out->came)));
    }
}

bool event_row_read(const struct sheet_row *row, struct event_titles *titles, struct event_row *out)
{
    struct import *import = row->import;
    size_t mistakes = import->plan.lines[IMPORT_MISTAKE].n;
    struct arena scratch = {0};
    *out = (struct event_row){.row = row,
                              .name_column = row->at[EVENT_NAME] >= 0 ? EVENT_NAME : EVENT_ABOUT,
                              .date_column = row->at[EVENT_DATE] >= 0 ? EVENT_DATE : EVENT_TIME,
                              .programme = "",
                              .came = -1,
                              .minutes = -1};
    if (titles->sheet != row->sheet) {
        titles->sheet = row->sheet;
        titles->year = read_titles(row, &scratch, &titles->grid).year;
        titles->row = row->header;
    }
    follow_titles(row, &scratch, titles);
    read_name(out, &scratch);
    read_date(out, titles->year, &scratch);
    read_came(out, &scratch);
    read_length(out, &scratch);
    out->grid = titles->grid != NULL ? titles->grid : "";
    if (row_cell(row, EVENT_GRID)[0] != '\0') {
        out->grid = grid_find(import, cell_word(&scratch, cell_of(row, EVENT_GRID)), &scratch);
    }
    if (out->grid == NULL) {
        row_mistake(row, EVENT_GRID, grids_expected(import));
    }
    arena_fini(&scratch);
    return import->plan.lines[IMPORT_MISTAKE].n == mistakes;
}
