#include "kiosk/layout/chrome.h"

/* Of a panel 1080 wide: a column in which things are stacked; with much room, the gap between
 * blocks and the least heights of choices and words. So many choices then make a list. */
enum { NARROW_PX = 760, WIDE_GAP_PX = 28, WIDE_CHOICE_PX = 132, LIST_CHOICES = 5 };

/* A wide window has room for two columns side by side before anything needs a second page. */
static bool is_broad(const struct style *style, struct box box)
{
    return style->orientation == LANDSCAPE && box.w > style_type_px(style, TYPE_BODY, 1000);
}

/* Where the next block goes when this chunk is full: the column beside, else the next page. */
static void next_chunk(struct column *column)
{
    column->y = column->box.y;
    if (column->is_head && column->plan != COLUMN_FLOW) {
        column->is_over = true;
        return;
    }
    column->chunk++;
    int gap = column->canvas->app->style.margin_px;
    int beside = column->chunk % column->columns;
    column->box.x = column->left_px + beside * (column->box.w + gap);
}

struct box column_take(struct column *column, int height_px)
{
    int bottom = column->box.y + column->box.h;
    if (column->y + height_px > bottom && column->y > column->box.y) {
        next_chunk(column);
    }
    struct box box = {column->box.x, column->y, column->box.w, height_px};
    if (column->plan != COLUMN_FLOW && height_px > column->box.h) {
        column->is_over = true;
    }
    column->y += height_px;
    bool is_kept = column->is_head && column->plan != COLUMN_FLOW;
    bool is_wanted = is_kept || column->chunk / column->columns == column->wanted;
    column->ui.list = is_wanted && !column->is_measuring ? column->canvas->ui.list : NULL;
    return box;
}

/* What is filled from now on, in columns of equal width. */
static void fill(struct column *column, struct box box, int columns)
{
    int gap = column->canvas->app->style.margin_px;
    column->box = box;
    column->box.w = (box.w - (columns - 1) * gap) / columns;
    column->left_px = box.x;
    column->y = box.y;
    column->columns = columns;
    column->chunk = 0;
}

/* The list's node and its clip go around what is turned, not around the head. */
static void begin_list(struct column *column)
{
    struct box box = column->plan == COLUMN_FLOW ? column->whole : column->box;
    if (column->plan == COLUMN_FLOW) {
        box_cut_bottom(&box, column->pager_px);
    } else {
        box.w = column->whole.x + column->whole.w - box.x;
    }
    if (column->id && !column->is_measuring) {
        page_scroll_begin(&column->canvas->ui, box,
                          &(struct page_scroll){column->id, column->name, column->wanted * box.h,
                                                column->pages * box.h});
    }
}

void column_content(struct column *column)
{
    const struct style *style = &column->canvas->app->style;
    bool was_head = column->is_head;
    column->is_head = false;
    if (!was_head || column->plan == COLUMN_FLOW) {
        return;
    }
    column->head_px = column->y - column->whole.y;
    struct box rest = column->whole;
    if (column->plan == COLUMN_ABOVE) {
        box_cut_top(&rest, column->y + style->gap_px - rest.y);
    } else {
        rest = box_column(rest, 1, 2, style->margin_px);
    }
    box_cut_bottom(&rest, column->pager_px);
    fill(column, rest, column->plan == COLUMN_ABOVE && is_broad(style, rest) ? 2 : 1);
    begin_list(column);
}

bool column_is_aside(const struct column *column)
{
    return column->plan == COLUMN_BESIDE;
}

void column_gap(struct column *column, int height_px)
{
    if (column->y > column->box.y) {
        column->y += height_px;
    }
}

struct ui column_measuring(const struct column *column)
{
    return widget_dry(&column->ui);
}

struct box column_natural(const struct column *column)
{
    return (struct box){column->box.x, column->y, column->box.w, 0};
}

void column_space(struct column *column)
{
    const struct style *style = &column->canvas->app->style;
    column_gap(column, column->air == AIR_WIDE ? style_px(style, WIDE_GAP_PX) : style->gap_px);
}

int column_room(const struct column *column)
{
    return column->box.y + column->box.h - column->y;
}

void column_break(struct column *column)
{
    if (column->y > column->box.y) {
        next_chunk(column);
    }
}

int column_left(const struct column *column)
{
    return column->columns - 1 - column->chunk % column->columns;
}

struct column column_trial(const struct column *column)
{
    struct column trial = *column;
    trial.is_measuring = true;
    trial.ui.list = NULL;
    return trial;
}

int column_page(const struct column *column)
{
    return column->chunk / column->columns;
}

void column_note_matter(struct column *column)
{
    if (!column->is_informing) {
        column->matter_page = column_page(column);
    }
}

void column_text(struct column *column, const struct text_block *text)
{
    column_put(column, widget_text, text);
}

void column_section(struct column *column, const char *title, const char *hint)
{
    int height = column_height(column, page_section, title, hint);
    /* A heading alone at the foot of a page says nothing. */
    int row = column->canvas->app->style.row_px * 2;
    bool is_first = column->y == column->box.y;
    if (!is_first && column->y + height + row > column->box.y + column->box.h) {
        next_chunk(column);
    }
    column_space(column);
    struct box box = column_take(column, height);
    page_section(&column->ui, box, title, hint);
}

void column_figure(struct column *column, const struct readout *figure)
{
    column_space(column);
    column_put(column, card_readout, figure);
    column_note_matter(column);
}

void column_banner(struct column *column, const struct banner *banner)
{
    column_space(column);
    column_put(column, widget_banner, banner);
}

void column_points(struct column *column, const struct points *points)
{
    column_space(column);
    for (size_t done = 0; done < points->n;) {
        /* On one card, or as many as a page holds. */
        struct points part = {done == 0 ? points->title : NULL, points->lines + done,
                              points->n - done, points->before + done};
        int height = column_height(column, card_points, &part);
        while (part.n > 1 && height > column->box.h) {
            part.n--;
            height = column_height(column, card_points, &part);
        }
        card_points(&column->ui, column_take(column, height), &part);
        done += part.n;
    }
}

/* Wide gaps are given up for a block before it is left out. */
static bool has_room(const struct column *column, int height_px)
{
    int gap = column->canvas->app->style.gap_px;
    return column->air == AIR_WIDE || height_px + gap <= column_room(column);
}

void column_points_if_room(struct column *column, const struct points *points)
{
    if (has_room(column, column_height(column, card_points, points))) {
        column_points(column, points);
    }
}

void column_facts_if_room(struct column *column, enum facts_kind kind, const struct fact *facts,
                          size_t n)
{
    if (has_room(column, column_height(column, widget_facts, kind, facts, n))) {
        column_facts(column, kind, facts, n);
    }
}

void column_banner_if_room(struct column *column, const struct banner *banner)
{
    if (has_room(column, column_height(column, widget_banner, banner))) {
        column_banner(column, banner);
    }
}

void column_chips(struct column *column, const struct chip *chips, size_t n)
{
    column_space(column);
    int height = column_height(column, widget_chips, chips, n);
    if (height <= column->box.h) {
        widget_chips(&column->ui, column_take(column, height), chips, n);
        return;
    }
    /* More than a page holds: line by line. */
    int line = column_height(column, widget_chips, chips, 1);
    for (size_t i = 0; i < n;) {
        size_t k = 1;
        while (i + k < n && column_height(column, widget_chips, chips + i, k + 1) == line) {
            k++;
        }
        widget_chips(&column->ui, column_take(column, line), chips + i, k);
        column_gap(column, column->canvas->app->style.gap_px);
        i += k;
    }
}

static void put_choices(struct column *column, struct box box, const struct choice *choices,
                        size_t n, int columns)
{
    box.h = 0;
    input_choices(&column->ui, box, choices, n, columns);
    for (size_t i = 0; i < n; i++) {
        if (choices[i].tap.state == TAP_CHOSEN) {
            column->matter_page = column_page(column);
        }
    }
}

/* Boxes as high as one of WIDE_CHOICE_PX; false: they do not fit on a page. */
static bool put_wide_choices(struct column *column, const struct choice *choices, size_t n,
                             int columns)
{
    struct ui ui = column_measuring(column);
    struct box box = column_natural(column);
    int height = input_choices(&ui, box, choices, n, columns);
    int one = input_choices(&ui, box, choices, 1, 1);
    box.h = height * style_px(&column->canvas->app->style, WIDE_CHOICE_PX) / one;
    box.h = input_choices(&ui, box, choices, n, columns);
    if (box.h > column->box.h) {
        return false;
    }
    input_choices(&column->ui, column_take(column, box.h), choices, n, columns);
    return true;
}

void column_choices(struct column *column, const struct choice *choices, size_t n, int columns)
{
    int height = column_height(column, input_choices, choices, n, columns);
    /* A few stand one below the other, as they are read. */
    bool is_list = n <= LIST_CHOICES && column->canvas->app->style.orientation == PORTRAIT;
    if (column->air == AIR_WIDE && put_wide_choices(column, choices, n, is_list ? 1 : columns)) {
        return;
    }
    int left = column->box.y + column->box.h - column->y;
    /* Whole, unless that would leave most of this page empty. */
    if (height <= left || (height <= column->box.h && left < column->box.h / 2)) {
        put_choices(column, column_take(column, height), choices, n, columns);
        return;
    }
    /* Else row by row, of as many as stand beside each other. */
    int one = column_height(column, input_choices, choices, 1, 1);
    while (columns > 1 && n >= (size_t)columns &&
           column_height(column, input_choices, choices, (size_t)columns, columns) > one * 3 / 2) {
        columns--;
    }
    for (size_t i = 0; i < n; i += (size_t)columns) {
        size_t k = n - i < (size_t)columns ? n - i : (size_t)columns;
        struct box box =
            column_take(column, column_height(column, input_choices, choices + i, k, columns));
        put_choices(column, box, choices + i, k, columns);
        column_gap(column, style_px(&column->canvas->app->style, 12));
    }
}

bool column_is_narrow(const struct column *column)
{
    return column->box.w < style_px(&column->canvas->app->style, NARROW_PX);
}

void column_words(struct column *column, const struct word_key *words, size_t n, int columns)
{
    /* Row by row, so that a long list breaks between pages; the last row's keys are as wide as the
     * others. */
    int gap = column->canvas->app->style.key_gap_px;
    for (size_t i = 0; i < n; i += (size_t)columns) {
        size_t k = n - i < (size_t)columns ? n - i : (size_t)columns;
        int height = column_height(column, input_words, words + i, k, columns);
        int wide = style_px(&column->canvas->app->style, WIDE_CHOICE_PX);
        if (column->air == AIR_WIDE && height < wide) {
            height = wide;
        }
        struct box box = column_take(column, height);
        input_words(&column->ui, box, words + i, k, columns);
        column_gap(column, gap);
    }
}

/* One way to lay a body out. */
struct layout {
    struct box box;
    enum column_plan plan;
    int columns, pager_px;
    enum column_air air;
};

static struct column column_run(const struct canvas *canvas, const struct layout *layout,
                                const struct column *how, column_body *body)
{
    struct column column = *how;
    column.canvas = canvas;
    column.ui = canvas->ui;
    column.ui.list = NULL;
    column.plan = layout->plan;
    column.air = layout->air;
    column.whole = layout->box;
    column.pager_px = layout->pager_px;
    column.is_head = true;
    struct box box = layout->box;
    if (layout->plan == COLUMN_FLOW) {
        box_cut_bottom(&box, layout->pager_px);
    } else if (layout->plan == COLUMN_BESIDE) {
        box = box_column(box, 0, 2, canvas->app->style.margin_px);
    }
    fill(&column, box, layout->plan == COLUMN_FLOW ? layout->columns : 1);
    if (layout->plan == COLUMN_FLOW) {
        begin_list(&column);
    }
    body(canvas, &column);
    return column;
}

/* How many pages the body takes like that; 0: it cannot be laid out so. */
static int count_pages(const struct canvas *canvas, const struct layout *layout, column_body *body,
                       struct column *out)
{
    *out = column_run(canvas, layout, &(struct column){.is_measuring = true}, body);
    if (layout->plan != COLUMN_FLOW && (out->is_head || out->is_over)) {
        return 0;
    }
    return column_page(out) + 1;
}

/* Whether one page holds the body with wide gaps, too. */
static enum column_air air_of(const struct canvas *canvas, struct layout layout, column_body *body)
{
    layout.air = AIR_WIDE;
    struct column column =
        column_run(canvas, &layout, &(struct column){.is_measuring = true}, body);
    bool fits = column.chunk < column.columns && column_room(&column) >= 0 && !column.is_over;
    return fits && !column.is_changing ? AIR_WIDE : AIR_CLOSE;
}

/* The ways there are, the one to try first first. */
enum { LAYOUTS_MAX = 4 };

static size_t layouts_of(const struct canvas *canvas, struct box box, int pager_px,
                         struct layout out[LAYOUTS_MAX])
{
    const struct style *style = &canvas->app->style;
    bool is_large = style->type_scale == SCALE_LARGE;
    size_t n = 0;
    if (!is_broad(style, box) || canvas->is_one_column) {
        out[n++] = (struct layout){box, COLUMN_FLOW, 1, pager_px, AIR_CLOSE};
        return n;
    }
    if (is_large) {
        out[n++] = (struct layout){box, COLUMN_BESIDE, 1, pager_px, AIR_CLOSE};
        out[n++] = (struct layout){box, COLUMN_ABOVE, 2, pager_px, AIR_CLOSE};
    }
    out[n++] = (struct layout){box, COLUMN_FLOW, 2, pager_px, AIR_CLOSE};
    return n;
}

/* The first that needs the fewest pages; but a head that would leave no room below it stays, and
 * what it is about is turned beside it. Before that counts how soon all that is submitted was
 * shown. Returns the pages. */
static int choose_layout(const struct canvas *canvas, const struct layout *layouts, size_t n,
                         column_body *body, struct layout *out)
{
    int fewest = 0, soonest = 0;
    for (size_t i = 0; i < n; i++) {
        struct column run;
        int pages = count_pages(canvas, &layouts[i], body, &run);
        int matter = canvas->is_submitting ? run.matter_page : 0;
        bool is_high = layouts[i].plan == COLUMN_BESIDE && 2 * run.head_px > layouts[i].box.h;
        bool is_better = fewest == 0 || matter < soonest || (matter == soonest && pages < fewest);
        if (pages == 0 || !is_better) {
            continue;
        }
        fewest = pages;
        soonest = matter;
        *out = layouts[i];
        if (is_high && matter == 0) {
            break;
        }
    }
    return fewest;
}

/* A question stays on every page of its answers, wherever they have room beside or below it. */
static int choose_paged(const struct canvas *canvas, struct box box, column_body *body,
                        struct layout *out)
{
    const struct style *style = &canvas->app->style;
    int pager_px = style->inline_button_px + style->gap_px, pages = 0;
    struct layout layouts[LAYOUTS_MAX] = {{box, COLUMN_BESIDE, 1, pager_px, AIR_CLOSE},
                                          {box, COLUMN_ABOVE, 2, pager_px, AIR_CLOSE}};
    size_t n = is_broad(style, box) ? 2 : 1;
    if (canvas->is_asking && !chrome_is_low(canvas)) {
        pages = choose_layout(canvas, layouts + 2 - n, n, body, out);
    }
    return pages > 0 ? pages
                     : choose_layout(canvas, layouts, layouts_of(canvas, box, pager_px, layouts),
                                     body, out);
}

/* Outside the pages' clip: it stands above them. */
static void view_title(struct column column)
{
    struct box none = {0};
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
        .up = pager_button(canvas, "nav.previous", MSG_NAV_PREVIOUS, "up", page - 1, page > 0),
        .down = pager_button(canvas, "nav.next", MSG_NAV_NEXT, "down", page + 1, page + 1 < pages),
    };
    page_pager(&canvas->ui, box, &pager);
}

/* Returns the next page while something that is submitted is still to come, else 0. */
static int view_column(const struct canvas *canvas, struct box rest, const char *id,
                       const char *name, column_body *body)
{
    const struct style *style = &canvas->app->style;
    struct box box = box_inset(rest, style->margin_px, style->gap_px);
    draw_name(canvas->ui.list, name);
    struct layout layouts[LAYOUTS_MAX], layout = {box, COLUMN_FLOW, 1, 0, AIR_CLOSE};
    size_t n = layouts_of(canvas, box, 0, layouts);
    if (choose_layout(canvas, &layout, 1, body, &layout) == 1 ||
        choose_layout(canvas, layouts, n, body, &layout) == 1) {
        layout.air = air_of(canvas, layout, body);
        view_title(column_run(canvas, &layout, &(struct column){0}, body));
        return 0;
    }
    int pages = choose_paged(canvas, box, body, &layout);
    int page = app_location(canvas->app)->page;
    page = page < 0 ? 0 : page >= pages ? pages - 1 : page;
    struct column column =
        column_run(canvas, &layout,
                   &(struct column){.wanted = page, .pages = pages, .id = id, .name = name}, body);
    page_scroll_end(&canvas->ui);
    view_title(column);
    struct box foot = box_cut_bottom(&box, style->inline_button_px);
    if (layout.plan == COLUMN_BESIDE) {
        foot = box_column(foot, 1, 2, style->margin_px);
    }
    view_pager(canvas, foot, page, pages);
    return column.matter_page > page ? page + 1 : 0;
}

void chrome_column(const struct canvas *canvas, struct box rest, const char *id, const char *name,
                   column_body *body)
{
    (void)view_column(canvas, rest, id, name, body);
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
    chrome_bottom(&own, &rest, NULL, 0);
    own.ui = canvas->ui;
    int next = view_column(&own, rest, id, name, body);
    bool is_early = own.is_submitting && next > 0;
    shown[k++] = (struct button){.tap = {.id = "nav.on", .action = {ACT_PAGE, next, NULL}},
                                 .label = T(canvas, MSG_NAV_READ_ON),
                                 .icon = "down",
                                 .kind = BUTTON_FILLED};
    chrome_bottom(canvas, &whole, is_early ? shown : mains, is_early ? k : n);
}

void chrome_gone(const struct canvas *canvas, struct box rest)
{
    draw_name(canvas->ui.list, T(canvas, MSG_CATALOGUE_GONE));
    chrome_bottom(canvas, &rest, NULL, 0);
    int margin = canvas->app->style.margin_px;
    widget_banner(&canvas->ui, box_inset(rest, margin, margin),
                  &(struct banner){TONE_YELLOW, "info", T(canvas, MSG_CATALOGUE_GONE), NULL});
}
