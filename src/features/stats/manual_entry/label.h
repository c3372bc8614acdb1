/* What the headings of a table of figures, the first cells of its rows and its titles say of the
 * numbers that they stand over or beside. */
#ifndef FEATURES_STATS_MANUAL_ENTRY_LABEL_H
#define FEATURES_STATS_MANUAL_ENTRY_LABEL_H

#include "features/stats/manual_entry/sheets.h"

/* What the labels of one row or column are. */
enum axis {
    AXIS_FIGURE,
    AXIS_GRID,
    AXIS_YEAR,
    AXIS_MONTH,   /* with or without a year; a bare number is a month */
    AXIS_QUARTER, /* … is a quarter */
    AXIS_UNIT,
    AXIS_NONE,
};

enum label_kind {
    LABEL_BLANK,
    LABEL_UNKNOWN,
    LABEL_ASIDE,     /* 序号, 备注 */
    LABEL_RUNNING,   /* 累计, 上年同期 */
    LABEL_SHARE,     /* a figure that is one */
    LABEL_AMBIGUOUS, /* several figures go by it */
    LABEL_NAMES,     /* 月份, 指标: it tells which axis follows */
    LABEL_AMOUNT,    /* 数量, 本期 */
    LABEL_SUM,       /* 合计 */
    LABEL_OF_AXIS,   /* a figure, a grid, months or a unit */
};

/* What is known of a number; NULL and 0 where nothing is. */
struct about {
    const struct figure *figure;
    const char *grid; /* "": the whole station */
    struct when when;
    struct quantity unit;
    bool is_of_now;     /* 本期: a year alone does not tell when that was */
    bool is_of_year;    /* 本年: in a month's table that is a running total */
    bool is_until;      /* 截至: it is not said since when */
    bool names_no_grid; /* 第五网格, which the station has not */
};

struct label {
    enum label_kind kind;
    enum axis axis; /* of NAMES, OF_AXIS, SHARE and AMBIGUOUS */
    struct about about;
};

/* `along`: what its neighbours are, by which a bare number is read. Texts lie in `scratch`. */
struct label label_read(struct import *import, struct cell cell, enum axis along,
                        struct arena *scratch);
/* Adds what a title or a sheet's name says. */
void label_read_title(struct import *import, struct cell cell, struct arena *scratch,
                      struct about *out);
/* What `more` says counts. */
void about_add(struct about *about, const struct about *more);

#endif
