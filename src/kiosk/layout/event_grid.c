#include "kiosk/layout/event_grid.h"

#include "base/str.h"
#include "core/content/catalogue/cover.h"
#include "kiosk/layout/chrome.h"
#include "kiosk/layout/cover_fit.h"

constexpr int ROWS_MAX = 12;
/* The most extra height that the text area of a card, or of a page-filling card, may get. The unit
 * is pixels of a display 1080 wide. */
constexpr int AIR_PX = 100;
constexpr int POSTER_AIR_PX = 320;

/* One row of event cards. The covers can grow, so the row's height may range from `least_px` to
 * `most_px`. */
struct grid_row {
    size_t first;
    int n;
    enum event_card_form form;
    int words_px, least_px, most_px;
    /* the extra height that the cards' text may get once the covers have reached their full
     * height */
    int air_px;
    int heading_px; /* the height of the heading above the row; 0 without a heading */
};

struct grid_page {
    size_t first_banner, end_banner, end_item;
    struct box box; /* the area that the rows occupy */
    struct grid_row rows[ROWS_MAX];
    int rows_n, spare_px;
    bool has_weeks; /* Each week begins a row, under its heading. */
};

static int max_int(int a, int b)
{
    return a > b ? a : b;
}

static struct grid_row measure_row(const struct canvas *canvas, struct box box,
                                   const struct event_grid *grid, struct grid_row row)
{
    const struct style *style = &canvas->app->style;
    int width = box_column(box, 0, row.n, style->gap_px).w - (row.n > 1 ? 1 : 0);
    for (int i = 0; i < row.n; i++) {
        const struct event_card *card = &grid->items[row.first + (size_t)i].card;
        row.words_px =
            max_int(row.words_px, event_card_measure_words(&canvas->ui, width, row.form, card));
    }
    if (event_card_has_cover_above(&canvas->ui, row.form)) {
        row.least_px = row.words_px + width / 2 + 1;
        /* In landscape, a row of three or more narrow cards is alone on its page, and needs taller
         * covers to fill it. */
        bool is_narrow = style->orientation == LANDSCAPE && row.n > 2;
        row.most_px = row.words_px + (is_narrow ? width * 3 / 4 : width * 9 / 16);
        row.air_px = style_px(style, row.form == EVENT_CARD_POSTER ? POSTER_AIR_PX : AIR_PX);
    } else {
        int usual_px = row.form == EVENT_CARD_POSTER
                           ? event_card_measure_cover_beside(&canvas->ui, width, row.form) * 9 / 16
                           : style_px(style, EVENT_CARD_ROW_PX);
        row.least_px = max_int(row.words_px, style->touch_px);
        row.most_px = max_int(row.least_px, usual_px);
    }
    if (row.form == EVENT_CARD_FIRST) {
        int reach_px = chrome_find_reach(canvas) - box.y;
        row.least_px = max_int(row.least_px, reach_px);
        row.most_px = max_int(row.most_px, row.least_px);
    }
    return row;
}

static bool is_same_week(const struct event_grid_item *one, const struct event_grid_item *other)
{
    return one->week != nullptr && other->week != nullptr && str_equal(one->week, other->week);
}

/* Returns how many of the cards not yet placed may share the next row: all of them, or only those
 * of one week if the page has week headings. */
static size_t count_together(const struct event_grid *grid, const struct grid_page *page)
{
    const struct event_grid_item *first = &grid->items[page->end_item];
    size_t left = grid->n - page->end_item, n = 1;
    if (!page->has_weeks || first->week == nullptr) {
        return left;
    }
    while (n < left && is_same_week(first, first + n)) {
        n++;
    }
    return n;
}

static int put_heading(const struct ui *ui, struct box box, const struct event_grid_item *item)
{
    const struct style *style = ui->style;
    const struct text_block week = {.utf8 = item->week,
                                    .type = TYPE_LEAD,
                                    .face = FACE_BOLD,
                                    .line_height = LINES_TITLE,
                                    .is_part = true,
                                    .back = style->bg};
    const struct text_block days = {.utf8 = item->week_days,
                                    .type = TYPE_SMALL,
                                    .line_height = LINES_TITLE,
                                    .is_part = true,
                                    .ink = style->ink2,
                                    .back = style->bg};
    box.h = style->type[TYPE_LEAD].title_line_px;
    draw_node(ui->list, box, &(struct draw_node){.name = item->week, .value = item->week_days});
    widget_text(ui, box_cut_left(&box, widget_text_width(ui, &week) + style->gap_px), &week);
    widget_text(ui, box, &days);
    return box.h + style->key_gap_px;
}

/* Returns the height of the week's heading above the next row, or 0 if it has none. A page's first
 * row has none: its card shows the date on a calendar leaf, and overlaps the background of the
 * title. */
static int measure_heading(const struct canvas *canvas, struct box box,
                           const struct event_grid *grid, const struct grid_page *page)
{
    const struct event_grid_item *item = &grid->items[page->end_item];
    const struct ui dry = widget_dry(&canvas->ui);
    bool has_heading = page->has_weeks && page->rows_n > 0 && item->week != nullptr &&
                       (page->rows_n == 1 || !is_same_week(item - 1, item));
    return has_heading ? put_heading(&dry, box, item) : 0;
}

/* Chooses the number and the form of the cards in the next row. */
static struct grid_row choose_row(const struct canvas *canvas, const struct event_grid *grid,
                                  const struct grid_page *page)
{
    const struct style *style = &canvas->app->style;
    bool is_wide = style->orientation == LANDSCAPE, is_large = style->type_scale == SCALE_LARGE;
    size_t left = count_together(grid, page);
    /* A list of two events has two large cards. */
    bool is_pair = grid->n == 2 && grid->banners_n == 0 && !is_large;
    struct grid_row row = {.first = page->end_item, .n = 1, .form = EVENT_CARD_ROW};
    if (page->end_item + 1 == grid->n && page->rows_n == 0) {
        row.form = EVENT_CARD_POSTER;
    } else if (!is_wide && (page->rows_n == 0 || is_pair) && !chrome_is_low(canvas)) {
        row.form = EVENT_CARD_FIRST;
    } else if (is_wide && is_pair && left == 2) {
        row.n = 2;
        row.form = EVENT_CARD_FIRST;
    } else if (left > 1 && (is_wide || !is_large)) {
        size_t most = is_wide && !is_large ? 4 : 3;
        row.n = (int)(left < most ? left : most);
        /* No card is left alone in a row of its own. */
        row.n -= left == most + 1 ? 1 : 0;
        row.form = EVENT_CARD_SMALL;
    }
    return row;
}

/* Returns a version of the wanted row that fits in the box, if there is one. It tries fewer cards
 * and then cards without pictures, so that no text has to be cut. */
static struct grid_row squeeze_row(const struct canvas *canvas, struct box box,
                                   const struct event_grid *grid, struct grid_row wanted)
{
    int across = wanted.n > 1 && canvas->app->style.orientation == LANDSCAPE ? 2 : 1;
    const struct grid_row ways[] = {
        {.n = wanted.n > 3 ? 3 : wanted.n, .form = wanted.form},
        {.n = across, .form = EVENT_CARD_ROW},
        {.n = 1, .form = EVENT_CARD_ROW},
        {.n = 1, .form = EVENT_CARD_BARE},
    };
    struct grid_row row = wanted;
    for (size_t i = 0; i < sizeof ways / sizeof ways[0] && row.least_px > box.h; i++) {
        row = ways[i];
        row.first = wanted.first;
        row = measure_row(canvas, box, grid, row);
    }
    return row;
}

/* Fills the page that follows `before`. Every page takes at least one banner or card. */
static struct grid_page fill_page(const struct canvas *canvas, struct box box,
                                  const struct event_grid *grid, const struct grid_page *before,
                                  bool has_weeks)
{
    const struct ui dry = widget_dry(&canvas->ui);
    int gap = canvas->app->style.gap_px;
    struct grid_page page = {.first_banner = before->end_banner,
                             .end_banner = before->end_banner,
                             .end_item = before->end_item,
                             .has_weeks = has_weeks};
    for (; page.end_banner < grid->banners_n; page.end_banner++) {
        int height = widget_banner(&dry, (struct box){.w = box.w}, &grid->banners[page.end_banner]);
        if (height > box.h && page.end_banner > page.first_banner) {
            return page;
        }
        box_cut_top(&box, height + gap);
    }
    page.box = box;
    while (page.end_item < grid->n && page.rows_n < ROWS_MAX) {
        int heading_px = measure_heading(canvas, box, grid, &page);
        box_cut_top(&box, heading_px);
        struct grid_row row = measure_row(canvas, box, grid, choose_row(canvas, grid, &page));
        bool is_alone = page.rows_n == 0 && page.end_banner == page.first_banner;
        if (page.rows_n == 0 || row.form == EVENT_CARD_FIRST ||
            page.rows[page.rows_n - 1].form == EVENT_CARD_ROW) {
            row = squeeze_row(canvas, box, grid, row);
        }
        if (row.least_px > box.h && !is_alone) {
            break;
        }
        row.heading_px = heading_px;
        page.rows[page.rows_n++] = row;
        page.end_item += (size_t)row.n;
        page.spare_px = max_int(box.h - row.least_px, 0);
        box.y += row.least_px + gap;
        box.h -= row.least_px + gap;
    }
    return page;
}

/* Plans the page that follows `before`. In portrait it gets the weeks' headings, unless they would
 * push a card to the next page. */
static struct grid_page plan_page(const struct canvas *canvas, struct box box,
                                  const struct event_grid *grid, const struct grid_page *before)
{
    const struct grid_page plain = fill_page(canvas, box, grid, before, false);
    if (canvas->app->style.orientation == LANDSCAPE || plain.rows_n < 2 ||
        grid->items[plain.rows[1].first].week == nullptr) {
        return plain;
    }
    const struct grid_page by_week = fill_page(canvas, box, grid, before, true);
    return by_week.end_item >= plain.end_item ? by_week : plain;
}

static bool is_last(const struct event_grid *grid, const struct grid_page *page)
{
    return page->end_banner == grid->banners_n && page->end_item == grid->n;
}

int event_grid_count_pages(const struct canvas *canvas, struct box box,
                           const struct event_grid *grid)
{
    struct grid_page page = {};
    int n = 0;
    do {
        page = plan_page(canvas, box, grid, &page);
        n++;
    } while (!is_last(grid, &page));
    return n;
}

bool event_grid_keeps_cards(const struct canvas *canvas, struct box box, struct box lower,
                            const struct event_grid *grid)
{
    const struct grid_page usual = plan_page(canvas, box, grid, &(struct grid_page){});
    const struct grid_page low = plan_page(canvas, lower, grid, &(struct grid_page){});
    bool is_same = is_last(grid, &low) && low.rows_n == usual.rows_n;
    for (int i = 0; is_same && i < low.rows_n; i++) {
        is_same = low.rows[i].form == usual.rows[i].form && low.rows[i].least_px <= low.box.h;
    }
    return is_same;
}

static void put_row(const struct canvas *canvas, struct box box, const struct event_grid *grid,
                    const struct grid_row *row, int air_px)
{
    const struct style *style = &canvas->app->style;
    unsigned corners =
        event_card_has_cover_above(&canvas->ui, row->form) ? CORNERS_TOP : CORNERS_LEFT;
    for (int i = 0; i < row->n; i++) {
        const struct event_grid_item *item = &grid->items[row->first + (size_t)i];
        struct box at = box_column(box, i, row->n, style->gap_px);
        struct box cover =
            event_card_put(&canvas->ui, at, row->form, row->words_px, air_px, &item->card);
        cover_fit_put(&canvas->ui, cover, &item->cover, corners);
    }
}

void event_grid_put(const struct canvas *canvas, struct box box, const struct event_grid *grid,
                    int page)
{
    int gap = canvas->app->style.gap_px, growth = 0, all_air = 0;
    struct grid_page plan = {};
    for (int i = 0; i <= page; i++) {
        plan = plan_page(canvas, box, grid, &plan);
    }
    for (size_t i = plan.first_banner; i < plan.end_banner; i++) {
        box.h = 0;
        box.y += widget_banner(&canvas->ui, box, &grid->banners[i]) + gap;
    }
    for (int i = 0; i < plan.rows_n; i++) {
        growth += plan.rows[i].most_px - plan.rows[i].least_px;
        all_air += plan.rows[i].air_px;
    }
    /* The rows share the spare height by how much each can grow. */
    int spare = plan.spare_px < growth ? plan.spare_px : growth;
    int air = plan.spare_px - spare < all_air ? plan.spare_px - spare : all_air;
    box = plan.box;
    for (const struct grid_row *row = plan.rows; row < plan.rows + plan.rows_n; row++) {
        if (row->heading_px > 0) {
            box.y += put_heading(&canvas->ui, box, &grid->items[row->first]);
        }
        box.h = row->least_px + (spare > 0 ? spare * (row->most_px - row->least_px) / growth : 0);
        int air_px = air > 0 ? air * row->air_px / all_air : 0;
        box.h += air_px;
        put_row(canvas, box, grid, row, air_px);
        box.y += box.h + gap;
    }
}

void event_grid_put_empty(const struct canvas *canvas, struct box box, const char *title,
                          const char *line)
{
    const struct style *style = &canvas->app->style;
    const struct ui dry = widget_dry(&canvas->ui);
    bool is_wide = style->orientation == LANDSCAPE;
    const struct text_block texts[] = {{.utf8 = title,
                                        .type = TYPE_TITLE,
                                        .face = FACE_BOLD,
                                        .line_height = LINES_TITLE,
                                        .align = ALIGN_CENTRE,
                                        .back = style->surface},
                                       {.utf8 = line,
                                        .type = TYPE_LEAD,
                                        .align = ALIGN_CENTRE,
                                        .ink = style->ink2,
                                        .back = style->surface}};
    draw_rect(canvas->ui.list, box, style->radius_card_px, style->surface);
    int upright_px = box.w < box.h * 3 / 5 ? box.w : box.h * 3 / 5;
    struct box cover = is_wide ? box_cut_left(&box, box.w / 2) : box_cut_top(&box, upright_px);
    cover_fit_put(&canvas->ui, cover,
                  &(struct event_cover){.drawing = cover_id_at(0), .icon = "calendar"},
                  is_wide ? CORNERS_LEFT : CORNERS_TOP);
    struct box at = {box.x + style->margin_px, 0, box.w - 2 * style->margin_px, 0};
    int height = widget_text(&dry, at, &texts[0]) + widget_text(&dry, at, &texts[1]);
    at.y = box.y + (box.h - height) / 2;
    at.y += widget_text(&canvas->ui, at, &texts[0]);
    widget_text(&canvas->ui, at, &texts[1]);
}
