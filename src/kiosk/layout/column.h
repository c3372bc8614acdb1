/* The functions of column.c, which fills a screen's column, for the files that choose the column's
 * layout. */
#ifndef KIOSK_LAYOUT_COLUMN_H
#define KIOSK_LAYOUT_COLUMN_H

#include "kiosk/layout/chrome.h"

/* One way to lay a body out. */
struct layout {
    struct box box;
    enum column_plan plan;
    int columns, pager_px;
    enum column_air air;
    bool is_spread; /* as in struct column */
    struct column_mends mends;
};

/* Whether the box has room for two columns side by side. */
bool column_box_is_broad(const struct style *style, struct box box);
/* The left or right side of a box that holds a head and its content, or two columns. */
struct box column_side(const struct column *column, struct box box, bool is_right);
/* Whether the whole of it fits into one column of a page. */
bool column_holds_whole(const struct column *column, column_putter *put, const void *what);
/* Runs the body in that layout. `how` says whether to measure or which page to draw, and where the
 * moved page goes. */
struct column column_run(const struct canvas *canvas, const struct layout *layout,
                         const struct column *how, column_body *body);

#endif
