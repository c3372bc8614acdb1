/* Lays out a page that tells how something ended, so that a short one is not mostly blank. */
#include "kiosk/layout/column.h"

/* The share of a wide window that the poster takes. */
enum { POSTER_PERCENT = 40 };

/* The height that the body needs in one column of this part of the page, with its margins. */
static int body_height(const struct canvas *canvas, struct box part, column_body *body)
{
    const struct style *style = &canvas->app->style;
    struct layout layout = {box_inset(part, style->margin_px, style->gap_px), COLUMN_FLOW, 1, 0,
                            AIR_WIDE};
    struct column run = column_run(canvas, &layout, &(struct column){.is_measuring = true}, body);
    int used = run.y - run.box.y;
    if (run.chunk > 0) {
        return part.h + 1;
    }
    return used > 0 ? used + 2 * style->gap_px : 0;
}

/* Divides *rest between the poster and the body. Returns false if one of them would not fit. */
static bool make_room(const struct canvas *canvas, const struct page_hero *hero, column_body *body,
                      struct box *rest, struct box *poster)
{
    const struct style *style = &canvas->app->style;
    struct box part = *rest;
    bool is_wide = style->orientation == LANDSCAPE;
    *poster = is_wide ? box_cut_left(&part, part.w * POSTER_PERCENT / 100) : part;
    int needed = body_height(canvas, part, body);
    if (needed > part.h) {
        return false;
    }
    if (needed == 0) {
        *poster = *rest;
    } else if (is_wide) {
        box_cut_top(&part, (part.h - needed) / 2);
        part.h = needed;
    } else {
        *poster = box_cut_top(&part, part.h - needed - 2 * style->gap_px);
        part = box_inset(part, 0, style->gap_px);
    }
    if (!page_poster_fits(&canvas->ui, *poster, hero)) {
        return false;
    }
    *rest = part;
    return true;
}

void chrome_outcome(const struct canvas *canvas, struct box rest, const struct page_hero *hero,
                    const char *id, column_body *body)
{
    struct box poster;
    if (!chrome_is_low(canvas) && make_room(canvas, hero, body, &rest, &poster)) {
        page_poster(&canvas->ui, poster, hero);
    } else {
        chrome_hero(canvas, &rest, hero);
    }
    chrome_column(canvas, rest, id, hero->title, body);
}
