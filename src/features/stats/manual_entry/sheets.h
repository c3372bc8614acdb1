/* Past events and earlier years' figures as kinds of sheets (features/residents/import/sheet.h),
 * and what their files share. */
#ifndef FEATURES_STATS_MANUAL_ENTRY_SHEETS_H
#define FEATURES_STATS_MANUAL_ENTRY_SHEETS_H

#include "features/residents/import/sheet.h"
#include "features/stats/manual_entry/supplement.h"

extern const struct sheet_kind sheet_of_events, sheet_of_figures;

/* ---- words.c: what cells say. A `word` is what cell_word gives ---- */

/* As sheet_word, without a spreadsheet's binary noise: 2024.0999999999999 is 2024.1, and a date has
 * no midnight. */
const char *cell_word(struct arena *arena, struct cell cell);
/* Goes over the longest of the message's words that stands there. Returns its place among those of
 * its language; -1: none does. */
int word_take(const char **at, enum msg words);
/* Whether one of them stands anywhere in it. */
bool word_has(const char *word, enum msg words);

/* Months of one year. */
struct when {
    int year;        /* 0: not said */
    int first, last; /* 1 … 12; 0: not said */
    bool is_tenth;   /* it is written 2024.1, as a spreadsheet saves 2024.10 too */
};
/* 2024年3月, 三月份, 2024.03, 202403, Mar-24, 第一季度, 1-6月, 2024年度, or a month's first or last
 * day, also as a spreadsheet counts it. */
bool when_read(const struct workbook *book, const char *word, struct when *out);
/* Adds what a title says anywhere in it. Where it contradicts itself or `out`, that is -1. */
void when_find(const struct workbook *book, const char *word, struct when *out);

enum quantity_unit { QUANTITY_BARE, QUANTITY_PIECES, QUANTITY_HOURS, QUANTITY_MINUTES };
struct quantity {
    double n;
    enum quantity_unit unit;
    /* Of 百, 千, 万 or the like: the power of ten by which n is still to be multiplied. */
    int power;
    bool is_unclear;  /* the unit has such a word, and cannot be read */
    const char *word; /* of QUANTITY_PIECES: 人次 */
};
/* A unit alone, which leaves n as it is. */
bool unit_read(const char *word, struct quantity *out);
/* The same where the table says that this is a unit. If it cannot be read and may hide a multiplier
 * (千册, or 人、千份), `is_unclear` is set. */
void unit_read_declared(const char *word, struct quantity *out);
/* Goes over a multiplier, and returns its power of ten; 0 if there is none. */
int unit_take_power(const char **word);
/* 1,204, 12人, 1.2万, 3.5小时, 1小时30分, 1:30. */
bool quantity_read(struct arena *arena, struct cell cell, struct quantity *out);

/* The grid of the station that it names, by name or id; "": the whole station; NULL: none. */
const char *grid_read(const struct import *import, const char *word, struct arena *arena);
/* … or has the name of somewhere in it, and no other's. */
const char *grid_find(const struct import *import, const char *word, struct arena *arena);
/* What is expected where a grid is none. */
const char *grids_expected(struct import *import);

/* ---- sheets.c ---- */

/* Where something stands. */
struct spot {
    const struct sheet *sheet;
    size_t row, column;
};
const char *spot_name(struct import *import, struct spot spot);
void spot_mistake(struct import *import, struct spot spot, const char *expected);
/* A cell that says when or by whom the table was made, or that follows such a label. */
bool spot_is_stamp(struct spot spot, struct arena *arena);

/* One number of a table of figures. */
struct table_amount {
    struct spot spot;
    const struct figure *figure;
    const char *grid; /* "": the whole station */
    struct months months;
    int64_t n; /* in the figure's unit */
};
/* What an import adds to the events of the log. */
struct event_change {
    const char *programme, *grid;
    day_number day;
    int64_t events, came;
};
/* What the two kinds have read of one file. */
struct gathered {
    const char *batch;
    struct table_amount *amounts; /* IMPORT_ROWS_MAX of them at most */
    struct event_change *changes;
    size_t amounts_len, changes_len, headers;
    bool is_too_large;
    struct names *names; /* label.c's */
};
struct gathered *gathered_of(struct import *import);
/* How much the change adds to that figure in that grid, "" being the whole station. */
int64_t change_adds(const struct catalogue *catalogue, const struct event_change *change,
                    const struct figure *figure, const char *grid);
/* Whether they are the same, but for hours that were rounded, each of so many to a tenth. */
bool amounts_agree(const struct figure *figure, int64_t a, int64_t b, size_t rounded);

/* ---- table.c ---- */

/* Gathers its amounts. False: it is no table of figures. */
bool table_read(struct import *import, const struct sheet *sheet);

#endif
