/* The functions of column.c, which fills a screen's column, for the files that choose the column's
 * layout. */
#ifndef KIOSK_LAYOUT_COLUMN_H
#define KIOSK_LAYOUT_COLUMN_H

#include "kiosk/layout/chrome.h"

/* One candidate way to lay out a screen's content (its body) in columns and pages. */
struct layout {
    struct box box;
    enum column_plan plan;
    int columns, pager_px;
    enum column_air air;
    bool is_spread; /* one column has the width of two, and its grids twice as many columns */
    struct column_mends mends;
};

/* Whether the box has room for two columns side by side. */
bool column_box_is_broad(const struct style *style, struct box box);
/* Returns the left or right part of a box that is split in two, either into a screen's heading area
 * and its content or into two columns. */
struct box column_side(const struct column *column, struct box box, bool is_right);
/* Whether everything that `put` draws fits into one column of a page. */
bool column_holds_whole(const struct column *column, column_putter *put, const void *what);
/* Calls `body` to lay out a screen's content in `layout`, and returns the column's final state.
 * `how` is its initial state: whether only to measure or which page to draw, and where to put a
 * page that is merged into the one before it (`tail`). */
struct column column_run(const struct canvas *canvas, const struct layout *layout,
                         const struct column *how, column_body *body);

#endif
