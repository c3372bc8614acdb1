/* Numbers with their colours: in a table, and on a map. Same rules as widget.h. */
#ifndef LIB_UI_CHART_H
#define LIB_UI_CHART_H

#include "lib/ui/widget.h"

/* ---- a table: row 0 has the heads of the columns, and column 0 those of the rows ---- */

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

/* ---- what stands on a map, and its legend ---- */

enum { PIN_SHADES = 4 };

/* Its name above its number; either may be NULL. TAP_CHOSEN stands out. */
struct pin {
    struct tap tap;
    const char *name, *number;
    struct tag mark;  /* with an icon, the pin has its tone */
    int shade;        /* … else 1 to PIN_SHADES, the darkest; or 0 */
    const char *said; /* the name of its node; NULL: it has none */
};

/* Only w and h; enough for a finger where it can be touched. */
struct box pin_size(const struct ui *ui, const struct pin *pin);
void pin_put(const struct ui *ui, struct box box, const struct pin *pin);
/* Where there is no room for more; x and y are its middle. */
void pin_put_dot(const struct ui *ui, int x, int y, const struct pin *pin);
/* Names in their colours one after another, broken into lines. */
int pin_legend(const struct ui *ui, struct box box, const struct pin *pins, size_t n);

#endif
