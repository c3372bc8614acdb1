/* What column.c, which fills a column, offers to the files that choose its plan. */
#ifndef KIOSK_LAYOUT_COLUMN_H
#define KIOSK_LAYOUT_COLUMN_H

#include "kiosk/layout/chrome.h"

/* One way to lay a body out. */
struct layout {
    struct box box;
    enum column_plan plan;
    int columns, pager_px;
    enum column_air air;
};

/* Whether the box has room for two columns side by side. */
bool column_box_is_broad(const struct style *style, struct box box);
/* Runs the body in that layout. `how` says whether to measure or which page to draw, and where the
 * moved page goes. */
struct column column_run(const struct canvas *canvas, const struct layout *layout,
                         const struct column *how, column_body *body);

#endif
