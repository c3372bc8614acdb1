/* Chips between a field and its keys, where a pager would take the room of both. */
#include "kiosk/layout/chrome.h"

#include "core/i18n/msg/kiosk.h"
#include "kiosk/layout/writing.h"

static bool has_one_line(const struct canvas *canvas)
{
    return chrome_is_low(canvas) || (canvas->has_keys && writing_is_below(canvas));
}

/* How many of them a line holds; one at least. */
static size_t count_on_line(const struct ui *ui, int width_px, const struct chip *chips, size_t n)
{
    size_t k = 1;
    while (k < n && widget_chips_width(ui, chips, k + 1) <= width_px) {
        k++;
    }
    return k;
}

int column_chips_above_keys_px(const struct column *column, const struct chip *chips, size_t n)
{
    size_t shown = has_one_line(column->canvas) ? 1 : n;
    return n > 0 ? column->canvas->app->style.gap_px +
                       column_height(column, widget_chips, chips, shown)
                 : 0;
}

void column_chips_above_keys(struct column *column, const struct chip *chips, size_t n)
{
    const struct canvas *canvas = column->canvas;
    struct ui ui = column_measuring(column);
    if (n == 0) {
        return;
    }
    if (!has_one_line(canvas) || widget_chips_width(&ui, chips, n) <= column->box.w) {
        column_chips(column, chips, n);
        return;
    }
    struct chip more = {.tap = {.id = "chips.more", .action = {.kind = ACT_PAGE}},
                        .label = T(canvas, MSG_NAV_OTHERS),
                        .icon = "next"};
    int more_px = widget_chips_width(&ui, &more, 1), line = 0;
    int width = column->box.w - more_px - canvas->app->style.key_gap_px;
    size_t first = 0, k = count_on_line(&ui, width, chips, n);
    for (; line < app_location(canvas->app)->page && first + k < n; line++) {
        first += k;
        k = count_on_line(&ui, width, chips + first, n - first);
    }
    more.tap.action.arg = first + k < n ? line + 1 : 0;
    column_space(column);
    struct box box = column_natural(column);
    box.w = width;
    box = column_take(column, widget_chips(&ui, box, chips + first, k));
    widget_chips(&column->ui, (struct box){box.x, box.y, width, box.h}, chips + first, k);
    widget_chips(&column->ui, box_cut_right(&box, more_px), &more, 1);
}
