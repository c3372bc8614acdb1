/* How a table of figures is laid out: which rows are its header, which columns have labels and
 * which numbers, and what its titles and headings say of those. */
#ifndef FEATURES_STATS_MANUAL_ENTRY_LAYOUT_H
#define FEATURES_STATS_MANUAL_ENTRY_LAYOUT_H

#include "features/stats/manual_entry/label.h"

struct layout {
    const struct sheet *sheet;
    size_t body; /* its first row below the header */
    struct about title;
    bool names_figures; /* else its title has one */
    struct layout_column {
        enum {
            LAYOUT_ASIDE,
            LAYOUT_LABELS,
            LAYOUT_AMOUNTS,
            LAYOUT_SUMS,
            LAYOUT_UNKNOWN, /* this and what follows is passed over, and that is told */
            LAYOUT_RUNNING,
            LAYOUT_SHARES,
        } role;
        enum axis axis;      /* of LABELS */
        struct about about;  /* of AMOUNTS and SUMS */
        const char *heading; /* its lowest, or the one for which it is passed over */
    } columns[SPREADSHEET_COLUMNS_MAX];
};

/* Of the table whose titles or header begin in row `from`; `title` is what is said above that.
 * False: none with figures does. What is wrong with its headings is told. */
bool layout_find(struct import *import, const struct sheet *sheet, size_t from, struct about title,
                 struct arena *arena, struct layout *out);
/* Adds what the cells of a row that is a title say. */
void layout_read_title(struct import *import, const struct sheet *sheet, size_t row,
                       struct arena *arena, struct about *out);
/* Settles by its neighbours, down or across, whether 2024.1 is January or October. False: they do
 * not tell, which is told as a mistake. */
bool layout_settle_tenth(struct import *import, struct spot spot, bool is_down, struct when *when);

#endif
