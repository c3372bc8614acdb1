#include "kiosk/screens/browse/found_cards.h"

#include "kiosk/screens/browse/found.h"

/* The least height of a result card, in pixels of a display 1080 high. */
constexpr int ACROSS = 2;
constexpr int CARD_PX = 138;

static bool fits(const struct canvas *canvas, struct box cell, const struct row *row)
{
    struct ui dry = widget_dry(&canvas->ui);
    return widget_rows(&dry, cell, ROWS_CARD, row, 1) <= cell.h;
}

/* Shortens a result until it fits its cell, by leaving out the tag, then the subtitles, then the
 * icon. Returns whether it fits. */
static bool shorten(const struct canvas *canvas, struct box cell, struct row *row)
{
    if (!fits(canvas, cell, row)) {
        row->tag = (struct tag){};
    }
    if (!fits(canvas, cell, row)) {
        row->line2 = nullptr;
    }
    if (!fits(canvas, cell, row)) {
        row->line = nullptr;
    }
    if (!fits(canvas, cell, row)) {
        row->icon = nullptr;
    }
    return fits(canvas, cell, row);
}

void found_cards_put(const struct canvas *canvas, struct box box)
{
    const struct style *style = &canvas->app->style;
    struct row *rows;
    int n = (int)found_rows(canvas, &rows), gap = style->key_gap_px;
    int card_px = style_px(style, CARD_PX),
        lines = n > ACROSS && box.h >= 2 * card_px + gap ? 2 : 1;
    box.h = box.h < lines * card_px * 3 / 2 ? box.h : lines * card_px * 3 / 2;
    for (int i = 0; i < n && i < lines * ACROSS; i++) {
        struct box line = box_row(box, i / ACROSS, lines, gap);
        struct box cell = box_column(line, i % ACROSS, n > 1 ? ACROSS : 1, gap);
        if (!shorten(canvas, cell, &rows[i])) {
            /* If the best result does not fit its cell, it may use the whole box. The other results
             * are still in the full list. */
            if (i == 0 && fits(canvas, box, rows)) {
                widget_rows(&canvas->ui, box, ROWS_CARD, rows, 1);
            }
            return;
        }
        widget_rows(&canvas->ui, cell, ROWS_CARD, &rows[i], 1);
    }
}
