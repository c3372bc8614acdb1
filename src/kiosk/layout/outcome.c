/* Lays out a page that tells how something ended, so that a short one is not mostly blank. */
#include "kiosk/layout/column.h"

/* The percentage of a wide window's width that goes to the poster, the large panel that announces
 * the outcome. */
constexpr int POSTER_PERCENT = 40;

/* Measures the page's body as one column in this part of the page. */
static struct column measure_body(const struct canvas *canvas, struct box part, column_body *body)
{
    const struct style *style = &canvas->app->style;
    struct layout layout = {.box = box_inset(part, style->margin_px, style->gap_px),
                            .plan = COLUMN_FLOW,
                            .columns = 1,
                            .air = AIR_WIDE};
    return column_run(canvas, &layout, &(struct column){.is_measuring = true}, body);
}

/* Divides *rest between the poster, the large panel that announces the outcome, and the page's
 * body. Returns false if the body would not fit. */
static bool divide(const struct canvas *canvas, column_body *body, struct box *rest,
                   struct box *poster)
{
    const struct style *style = &canvas->app->style;
    struct box whole = *rest;
    bool is_wide = style->orientation == LANDSCAPE;
    *poster = box_cut_left(rest, is_wide ? rest->w * POSTER_PERCENT / 100 : 0);
    struct column run = measure_body(canvas, *rest, body);
    int needed = run.y - run.box.y + 2 * style->gap_px;
    if (run.chunk > 0 || needed > rest->h) {
        return false;
    }
    if (run.y == run.box.y) {
        *poster = whole;
    } else if (is_wide) {
        box_cut_top(rest, (rest->h - needed) / 2);
        rest->h = needed;
    } else {
        int air = rest->h - needed < 2 * style->gap_px ? 0 : style->gap_px;
        *poster = box_cut_top(rest, rest->h - needed - 2 * air);
        *rest = box_inset(*rest, 0, air);
    }
    return true;
}

void chrome_outcome(const struct canvas *canvas, struct box rest, const struct page_hero *hero,
                    const char *id, column_body *body)
{
    struct box part = rest, poster;
    bool is_divided = divide(canvas, body, &part, &poster);
    if (chrome_is_low(canvas)) {
        struct box above = chrome_hero_box(canvas, rest);
        above.h += is_divided ? poster.h : 0;
        poster = above;
        part = is_divided ? part : rest;
        is_divided = true;
    }
    if (is_divided && page_poster_fits(&canvas->ui, poster, hero)) {
        page_poster(&canvas->ui, poster, hero);
        rest = part;
    } else {
        chrome_hero(canvas, &rest, hero);
    }
    chrome_column(canvas, rest, id, hero->title, body);
}
