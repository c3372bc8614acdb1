/* A table of numbers, row by row. Row 0 has the heads of the columns, and column 0 those of the
 * rows. Same rules as widget.h. */
#ifndef UI_TABULAR_H
#define UI_TABULAR_H

#include "ui/widget.h"

struct tabular_cell {
    struct tap tap;
    const char *label, *line;
    struct tag mark; /* with an icon, the cell has its tone */
};

struct tabular {
    struct tabular_cell *cells; /* row after row */
    int rows, columns;
    int *widths_px;
    int from, to; /* the columns that are drawn beside column 0; `to` is not */
};

/* How wide the column must be, if its words are broken where they are wider than wish_px. */
int tabular_column_px(const struct ui *ui, const struct tabular *table, int column, int wish_px);
int tabular_row_px(const struct ui *ui, const struct tabular *table, int row);
/* Leaves a hair's breadth free above each cell and at its left: what is behind makes the lines. */
void tabular_put_row(const struct ui *ui, struct box box, const struct tabular *table, int row);

#endif
