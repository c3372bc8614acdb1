/* Chooses the plan that shows a column's body on the fewest pages, and draws the pager. */
#include "core/i18n/msg/kiosk.h"
#include "kiosk/layout/column.h"

/* A layout, together with the state of the column after the body was measured in that layout. */
struct measured {
    struct layout layout;
    struct column run;
};

static struct layout layout_of(struct box box, enum column_plan plan, int columns, int pager_px)
{
    return (struct layout){.box = box, .plan = plan, .columns = columns, .pager_px = pager_px};
}

/* Returns a layout with one column across a wide window. Such a layout never splits a group between
 * columns. */
static struct layout layout_across(struct box box, enum column_plan plan, int pager_px)
{
    struct layout layout = layout_of(box, plan, 1, pager_px);
    layout.is_spread = true;
    return layout;
}

/* Returns how many pages the body needs in this layout, or 0 if the layout cannot hold it. A
 * heading that would be separated from its content is first moved along with it. */
static int count_pages(const struct canvas *canvas, const struct layout *layout, column_body *body,
                       struct measured *out)
{
    constexpr int RUNS_MAX = 4;
    struct column *run = &out->run;
    out->layout = *layout;
    for (int i = 1;; i++) {
        *run = column_run(canvas, &out->layout, &(struct column){.is_measuring = true}, body);
        uint64_t left = run->wanted_mends.headings & ~out->layout.mends.headings;
        if (left == 0 || i == RUNS_MAX) {
            break;
        }
        /* Move only the first such heading, because that shifts all later ones. */
        out->layout.mends.headings |= left & (~left + 1);
    }
    if (run->groups.is_torn || (layout->plan != COLUMN_FLOW && (run->is_head || run->is_over))) {
        return 0;
    }
    return column_page(run) + 1;
}

/* Returns the spacing to use, which is wide if the body still fits on one page with wide gaps. */
static enum column_air air_of(const struct canvas *canvas, struct layout layout, column_body *body)
{
    layout.air = AIR_WIDE;
    struct column column =
        column_run(canvas, &layout, &(struct column){.is_measuring = true}, body);
    bool fits = column.chunk < column.columns && column_room(&column) >= 0 && !column.is_over;
    return fits && !column.is_changing ? AIR_WIDE : AIR_CLOSE;
}

/* The candidate layouts, in the order in which they are tried. Those from index `usual` on are
 * tried only if a group did not fit in an earlier layout. */
constexpr int LAYOUTS_MAX = 6;
struct layouts {
    struct layout all[LAYOUTS_MAX];
    size_t n, usual;
};

static struct layouts layouts_of(const struct canvas *canvas, struct box box, int pager_px)
{
    const struct style *style = &canvas->app->style;
    struct layout beside = layout_of(box, COLUMN_BESIDE, 1, pager_px);
    struct layout flow = layout_of(box, COLUMN_FLOW, 2, pager_px);
    struct layout below = layout_across(box, COLUMN_ABOVE, pager_px);
    struct layout across = layout_across(box, COLUMN_FLOW, pager_px);
    if (!column_box_is_broad(style, box) || canvas->is_one_column) {
        return (struct layouts){{layout_of(box, COLUMN_FLOW, 1, pager_px)}, 1, 1};
    }
    if (style->type_scale != SCALE_LARGE) {
        return (struct layouts){{flow, beside, below, across}, 4, 1};
    }
    return (struct layouts){{beside, layout_of(box, COLUMN_ABOVE, 2, pager_px),
                             layout_of(box, COLUMN_AROUND, 2, pager_px), flow, below, across},
                            6,
                            4};
}

/* Whether the layout that was chosen so far leaves half of its first page empty, and the other one
 * shows clearly more there. */
static bool fills_better(const struct measured *chosen, const struct column *other)
{
    int64_t whole = (int64_t)chosen->layout.box.w * chosen->layout.box.h;
    return 2 * chosen->run.first_area < whole && 4 * other->first_area > 5 * chosen->run.first_area;
}

/* Chooses the first layout that needs the fewest pages, and returns that page count. On a screen
 * that submits a form, showing the data to be submitted on an early page matters more than the page
 * count. A tall heading area, such as a list's filters, stays on every page even if that costs a
 * page. */
static int choose_layout(const struct canvas *canvas, const struct layouts *ways, column_body *body,
                         struct measured *out)
{
    const struct layout *layouts = ways->all;
    size_t n = ways->usual;
    int fewest = 0, soonest = 0;
    bool keeps_head = false;
    for (size_t i = 0; i < n && fewest != 1; i++) {
        if (keeps_head && layouts[i].plan != COLUMN_AROUND &&
            !(layouts[i].plan == COLUMN_ABOVE && layouts[i].is_spread)) {
            continue;
        }
        struct measured tried;
        int pages = count_pages(canvas, &layouts[i], body, &tried);
        const struct column *run = &tried.run;
        n = run->groups.is_strained ? ways->n : n;
        int matter = canvas->is_submitting ? run->matter_page : 0;
        bool is_high = layouts[i].plan == COLUMN_BESIDE && 2 * run->head_px > layouts[i].box.h;
        /* If a short title would leave the rest of its column blank, prefer a layout that fills
         * both columns. */
        bool leaves_blank = fewest > 1 && out->layout.plan == COLUMN_BESIDE &&
                            3 * out->run.head_px <= layouts[i].box.h;
        bool wins_tie = (canvas->is_submitting || leaves_blank) && fewest > 1 &&
                        layouts[i].plan == COLUMN_AROUND;
        wins_tie =
            wins_tie || (leaves_blank && layouts[i].plan == COLUMN_ABOVE && layouts[i].is_spread);
        /* For a long grid, prefer the layout that shows every page of it in the same place, beside
         * the head. */
        wins_tie = wins_tie || (fewest > 1 && out->layout.plan == COLUMN_FLOW &&
                                out->run.groups.is_long && layouts[i].plan == COLUMN_BESIDE);
        wins_tie = wins_tie || (fewest > 1 && fills_better(out, run));
        bool is_fewer = pages < fewest || (pages == fewest && wins_tie);
        bool is_better = fewest == 0 || matter < soonest || (matter == soonest && is_fewer);
        if (pages == 0 || !is_better) {
            continue;
        }
        fewest = pages;
        soonest = matter;
        *out = tried;
        keeps_head = keeps_head || (is_high && matter == 0 && layouts[i].pager_px > 0);
    }
    return fewest;
}

/* Chooses a layout that repeats the question on every page of its answers, if the answers have room
 * beside or below it. */
static int choose_paged(const struct canvas *canvas, struct box box, column_body *body,
                        struct measured *out)
{
    const struct style *style = &canvas->app->style;
    int pager_px = style->inline_button_px + style->gap_px, pages = 0;
    struct layout above = layout_of(box, COLUMN_ABOVE, 2, pager_px);
    struct layouts ways = {{above}, 1, 1};
    if (column_box_is_broad(style, box)) {
        ways = (struct layouts){{layout_of(box, COLUMN_BESIDE, 1, pager_px), above,
                                 layout_of(box, COLUMN_AROUND, 2, pager_px),
                                 layout_across(box, COLUMN_ABOVE, pager_px)},
                                4,
                                3};
    }
    if (canvas->is_asking && !chrome_is_low(canvas)) {
        pages = choose_layout(canvas, &ways, body, out);
    }
    ways = layouts_of(canvas, box, pager_px);
    return pages > 0 ? pages : choose_layout(canvas, &ways, body, out);
}

/* Chooses the layout, and returns the number of its pages. */
static int choose(const struct canvas *canvas, struct box box, column_body *body,
                  struct measured *out)
{
    const struct style *style = &canvas->app->style;
    if (canvas->is_beside && column_box_is_broad(style, box)) {
        struct layout beside = layout_of(box, COLUMN_BESIDE, 1, 0);
        int pages = count_pages(canvas, &beside, body, out);
        beside.pager_px = style->inline_button_px + style->gap_px;
        pages = pages > 1 ? count_pages(canvas, &beside, body, out) : pages;
        if (pages > 0) {
            return pages;
        }
    }
    struct layouts one = {{layout_of(box, COLUMN_FLOW, 1, 0)}, 1, 1};
    struct layouts all = layouts_of(canvas, box, 0);
    if (choose_layout(canvas, &one, body, out) == 1 ||
        choose_layout(canvas, &all, body, out) == 1) {
        return 1;
    }
    return choose_paged(canvas, box, body, out);
}

/* Applies the layout corrections `mends` if they keep the number of pages, and do not move data
 * that the visitor submits to a later page. */
static void try_mends(struct measured *chosen, struct column_mends mends, int pages,
                      column_body *body)
{
    const struct canvas *canvas = chosen->run.canvas;
    struct layout layout = chosen->layout;
    struct measured tried;
    layout.mends = mends;
    if (count_pages(canvas, &layout, body, &tried) == pages &&
        (!canvas->is_submitting || tried.run.matter_page <= chosen->run.matter_page)) {
        *chosen = tried;
    }
}

/* Returns the free area below the right or left column of the last page but one, into which the
 * last page might be moved. If that would leave only one page, the pager's place is free too. */
static struct box free_below(const struct column *run, bool is_right, int pages)
{
    const struct style *style = &run->canvas->app->style;
    bool is_beside = run->plan == COLUMN_BESIDE;
    struct box box = run->whole;
    if (is_beside || run->columns > 1) {
        box = column_side(run, box, is_right);
    }
    int end_y = is_beside && !is_right ? box.y + run->head_px : run->ends_y[is_right];
    bool has_pager = pages > 2 && is_right != run->is_pager_elsewhere;
    box.h += box.y - (has_pager ? run->pager_px : 0);
    box.y = end_y + style->gap_px;
    box.h -= box.y;
    return box;
}

static bool saves_page(const struct measured *chosen, struct column_tail tail, int pages,
                       column_body *body)
{
    if (tail.box.h <= 0) {
        return false;
    }
    struct column how = {.is_measuring = true, .tail = tail};
    struct column tried = column_run(chosen->run.canvas, &chosen->layout, &how, body);
    return tried.chunk <= (pages - 1) * tried.columns && !tried.is_over && !tried.groups.is_torn;
}

/* Tries to save a page by moving the whole last page into free room on the page before it, at the
 * end of the content if possible. Failing that, the last page or else the second may go into
 * `spare`, or below the heading area of a screen that submits a form. Returns which page moves and
 * where, or zeros if none can. */
static struct column_tail place_tail(const struct measured *chosen, struct box spare, int pages,
                                     column_body *body)
{
    const struct column *run = &chosen->run;
    bool is_beside = run->plan == COLUMN_BESIDE;
    int sides = is_beside ? 2 : run->columns;
    int least_px = run->filled_y - run->box.y - (run->plan == COLUMN_AROUND ? run->head_px : 0);
    for (int i = 0; i < sides && pages > 1; i++) {
        struct column_tail tail = {pages - 1, free_below(run, i == 0, pages)};
        if (tail.box.h >= least_px && saves_page(chosen, tail, pages, body)) {
            return tail;
        }
    }
    if (is_beside && run->canvas->is_submitting && pages > 2) {
        spare = free_below(run, false, pages);
    }
    for (int page = pages - 1; page > 0; page = page > 1 ? 1 : 0) {
        if (saves_page(chosen, (struct column_tail){page, spare}, pages, body)) {
            return (struct column_tail){page, spare};
        }
    }
    return (struct column_tail){};
}

/* Draws the column's title separately, because the title is above the area to which the pages are
 * clipped. */
static void view_title(struct column column)
{
    struct box none = {};
    if (column.title) {
        chrome_title(column.canvas, &none, column.title, column.line);
    }
}

static struct button pager_button(const struct canvas *canvas, const char *id, enum msg label,
                                  const char *icon, int page, bool is_there)
{
    return (struct button){
        .tap = {.id = id,
                .action = {.kind = ACT_PAGE, .arg = page},
                .state = is_there ? TAP_NORMAL : TAP_DISABLED},
        .label = T(canvas, label),
        .icon = icon,
        .size = BUTTON_INLINE,
    };
}

static void view_pager(const struct canvas *canvas, struct box box, int page, int pages)
{
    struct page_pager pager = {
        .line = TF(canvas, MSG_NAV_PAGE, TN(canvas, page + 1), TN(canvas, pages)),
        .brief = arena_printf(canvas->arena, "%d/%d", page + 1, pages),
        .up = pager_button(canvas, "nav.previous", MSG_NAV_PREVIOUS, "up", page - 1, page > 0),
        .down = pager_button(canvas, "nav.next", MSG_NAV_NEXT, "down", page + 1, page + 1 < pages),
    };
    page_pager(&canvas->ui, box, &pager);
}

/* Lays out and draws the column. Returns the index of the next page if the data that the visitor is
 * about to submit continues there, and otherwise 0. */
static int view_column(const struct canvas *canvas, struct box rest, struct box spare,
                       const char *id, const char *name, column_body *body)
{
    const struct style *style = &canvas->app->style;
    struct box box = box_inset(rest, style->margin_px, style->gap_px);
    draw_name(canvas->ui.list, name);
    struct measured chosen = {};
    int pages = choose(canvas, box, body, &chosen);
    if (chosen.run.wanted_mends.keeps_lists) {
        struct column_mends mends = chosen.layout.mends;
        mends.keeps_lists = true;
        try_mends(&chosen, mends, pages, body);
    }
    struct column_tail tail = place_tail(&chosen, spare, pages, body);
    struct layout layout = chosen.layout;
    if (pages == 1) {
        layout.air = air_of(canvas, layout, body);
        view_title(column_run(canvas, &layout, &(struct column){}, body));
        return 0;
    }
    struct column_mends wanted = chosen.run.wanted_mends;
    if (tail.page == 0 && (wanted.evened_list > 0 || wanted.yielding_list > 0) &&
        style->orientation == LANDSCAPE) {
        layout.mends.evened_list = wanted.evened_list;
        layout.mends.yielding_list = wanted.yielding_list;
        try_mends(&chosen, layout.mends, pages, body);
    }
    layout = chosen.layout;
    pages -= tail.page > 0 ? 1 : 0;
    if (pages == 1) {
        view_title(column_run(canvas, &layout, &(struct column){.tail = tail}, body));
        return 0;
    }
    int page = app_location(canvas->app)->page;
    page = page < pages ? page : pages - 1;
    page = page > 0 ? page : 0;
    struct column how = {.wanted = page, .pages = pages, .id = id, .name = name, .tail = tail};
    struct column column = column_run(canvas, &layout, &how, body);
    page_scroll_end(&canvas->ui);
    view_title(column);
    struct box foot = box_cut_bottom(&box, style->inline_button_px);
    if (layout.plan == COLUMN_BESIDE || column.columns > 1) {
        foot = column_side(&column, foot, !column.is_pager_elsewhere);
    }
    view_pager(canvas, foot, page, pages);
    int matter = column.matter_page - (tail.page > 0 && column.matter_page >= tail.page ? 1 : 0);
    return matter > page ? page + 1 : 0;
}

int chrome_column(const struct canvas *canvas, struct box rest, const char *id, const char *name,
                  column_body *body)
{
    return view_column(canvas, rest, (struct box){}, id, name, body);
}

int chrome_count_pages(const struct canvas *canvas, struct box rest, column_body *body)
{
    const struct style *style = &canvas->app->style;
    struct measured chosen = {};
    int pages = choose(canvas, box_inset(rest, style->margin_px, style->gap_px), body, &chosen);
    return pages - (place_tail(&chosen, (struct box){}, pages, body).page > 0 ? 1 : 0);
}

void chrome_column_spare(const struct canvas *canvas, struct box rest, struct box spare,
                         const char *id, const char *name, column_body *body)
{
    (void)view_column(canvas, rest, spare, id, name, body);
}

struct button chrome_read_on(const struct canvas *canvas, int page)
{
    return (struct button){.tap = {.id = "nav.on", .action = {ACT_PAGE, page, nullptr}},
                           .label = T(canvas, MSG_NAV_READ_ON),
                           .icon = "down",
                           .kind = BUTTON_FILLED};
}

void chrome_column_submit(const struct canvas *canvas, struct box rest, const char *id,
                          const char *name, column_body *body, const struct button *mains, size_t n)
{
    struct canvas own = *canvas;
    struct button *shown = arena_array(canvas->arena, n + 1, sizeof *shown);
    struct box whole = rest;
    size_t k = 0;
    for (size_t i = 0; i < n; i++) {
        if (mains[i].tap.is_submit && mains[i].tap.action.kind != ACT_REPRINT) {
            own.is_submitting = true;
        } else {
            shown[k++] = mains[i];
        }
    }
    own.ui = widget_dry(&canvas->ui);
    chrome_bottom(&own, &rest, nullptr, 0);
    own.ui = canvas->ui;
    int next = view_column(&own, rest, (struct box){}, id, name, body);
    bool is_early = own.is_submitting && next > 0;
    shown[k++] = chrome_read_on(canvas, next);
    chrome_bottom(canvas, &whole, is_early ? shown : mains, is_early ? k : n);
}

void chrome_gone(const struct canvas *canvas, struct box rest)
{
    draw_name(canvas->ui.list, T(canvas, MSG_CATALOGUE_GONE));
    chrome_bottom(canvas, &rest, nullptr, 0);
    int margin = canvas->app->style.margin_px;
    widget_banner(&canvas->ui, box_inset(rest, margin, margin),
                  &(struct banner){TONE_YELLOW, "info", T(canvas, MSG_CATALOGUE_GONE), nullptr});
}
