/* Lays out chips, choices and keys in a column. Each set of them forms one group for paging. */
#include "kiosk/layout/chrome.h"

/* The first two constants are the least heights of choice buttons on a page with much room, in
 * pixels of a display 1080 wide. Up to LIST_CHOICES choices are shown one below the other. A wide
 * window doubles a grid's columns only if the grid has at most SPREAD_MOST columns. */
constexpr int WIDE_CHOICE_PX = 132;
constexpr int TALL_CHOICE_PX = 180;
constexpr int LIST_CHOICES = 5;
constexpr int SPREAD_MOST = 6;
/* The least width of a choice whose label wraps, and the gap between two choices, in pixels of a
 * display 1080 wide. */
constexpr int CELL_PX = 400;
constexpr int CHOICE_GAP_PX = 16;

struct key_grid {
    const void *items;
    size_t n;
    int columns;
};

static int spread_columns(const struct column *column, size_t n, int columns)
{
    bool is_across = column->is_spread && (column->plan == COLUMN_FLOW || !column->is_head);
    return is_across && columns <= SPREAD_MOST && n > (size_t)columns ? 2 * columns : columns;
}

/* Returns whether a block of this height is kept in one piece. It is split if moving it whole would
 * leave most of a column empty. */
static bool stays_whole(const struct column *column, int height_px)
{
    int left = column_room(column);
    return height_px <= left || (left < column->box.h / 2 && column_holds_soon(column, height_px));
}

static void put_chip_grid(struct column *column, const void *what)
{
    const struct key_grid *grid = what;
    const struct chip *chips = grid->items;
    size_t n = grid->n;
    column_space(column);
    int height = column_height(column, widget_chips, chips, n);
    if (stays_whole(column, height)) {
        widget_chips(&column->ui, column_take(column, height), chips, n);
        return;
    }
    /* The chips cannot be kept together, so they are placed one line at a time. */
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

void column_chips(struct column *column, const struct chip *chips, size_t n)
{
    column_group(column, put_chip_grid, &(struct key_grid){chips, n, 0});
}

static void put_choices(struct column *column, struct box box, const struct choice *choices,
                        size_t n, int columns)
{
    box.h = 0;
    if (column->ui.list != nullptr) {
        input_choices(&column->ui, box, choices, n, columns);
    }
    for (size_t i = 0; i < n; i++) {
        if (choices[i].tap.state == TAP_CHOSEN) {
            column->matter_page = column_page(column);
        }
    }
}

/* Draws the choices enlarged, so that a choice of one line is WIDE_CHOICE_PX high. Returns false if
 * they do not fit on a page. */
static bool put_wide_choices(struct column *column, const struct choice *choices, size_t n,
                             int columns)
{
    struct ui ui = column_measuring(column);
    struct box box = column_natural(column);
    int height = input_choices(&ui, box, choices, n, columns);
    int one = input_choices(&ui, box, choices, 1, 1);
    const struct style *style = &column->canvas->app->style;
    /* A short list of answers gets taller buttons if it has most of an upright page to itself. */
    bool is_tall = style->orientation == PORTRAIT && columns == 1 &&
                   2 * height < column_room(column) && column->canvas->is_asking;
    box.h = height * style_px(style, is_tall ? TALL_CHOICE_PX : WIDE_CHOICE_PX) / one;
    height = input_choices(&ui, box, choices, n, columns);
    if (height > column->box.h) {
        return false;
    }
    /* Reserve the measured height, but draw with box.h. A row of several lines exceeds its share of
     * the box, so drawing with `height` would need even more room. */
    struct box at = column_take(column, height);
    at.h = box.h;
    input_choices(&column->ui, at, choices, n, columns);
    return true;
}

static bool is_many(const struct column *column, const struct key_grid *grid)
{
    return grid->n > 2 * SPREAD_MOST &&
           spread_columns(column, grid->n, grid->columns) > grid->columns;
}

/* Returns the number of columns for a grid of choices. In a wide window all rows have the same
 * columns, and pairs such as the halves of a day stay on one row. */
static int choice_columns(const struct column *column, const struct key_grid *grid)
{
    if (column->canvas->app->style.orientation == PORTRAIT) {
        return grid->columns;
    }
    struct ui ui = column_measuring(column);
    int most = spread_columns(column, grid->n, grid->columns);
    /* A long list of short labels may use more columns. */
    if (is_many(column, grid) && most < SPREAD_MOST) {
        most = SPREAD_MOST;
    }
    int columns = input_choice_columns(&ui, column_natural(column), grid->items, grid->n, most);
    const struct choice *first = grid->items;
    bool has_pairs = grid->n > 0 && first->kind == CHOICE_CHECK && grid->columns == 2;
    return has_pairs && columns > 2 && grid->n % 2 == 0 ? columns / 2 * 2 : columns;
}

/* Draws many choices across a wide window. A few long labels wrap, so that they do not widen all
 * cells. */
static void put_wrapped_choices(struct column *column, const struct choice *choices, size_t n,
                                int columns)
{
    int gap = style_px(&column->canvas->app->style, CHOICE_GAP_PX);
    struct ui ui = column_measuring(column);
    for (size_t i = 0; i < n; i += (size_t)columns) {
        int k = n - i < (size_t)columns ? (int)(n - i) : columns, height = 0;
        const struct choice *row = choices + i;
        for (int j = 0; j < k; j++) {
            struct box cell = box_column(column_natural(column), j, columns, gap);
            int own = input_choices(&ui, cell, &row[j], 1, 1);
            height = own > height ? own : height;
        }
        struct box box = column_take(column, height);
        for (int j = 0; j < k; j++) {
            input_choices(&column->ui, box_column(box, j, columns, gap), &row[j], 1, 1);
            if (row[j].tap.state == TAP_CHOSEN) {
                column->matter_page = column_page(column);
            }
        }
        column_gap(column, style_px(&column->canvas->app->style, 12));
    }
}

static void put_choice_grid(struct column *column, const void *what)
{
    const struct key_grid *grid = what;
    const struct choice *choices = grid->items;
    size_t n = grid->n;
    int columns = choice_columns(column, grid);
    int least = column->box.w / style_type_px(&column->canvas->app->style, TYPE_BODY, CELL_PX);
    if (is_many(column, grid) && columns < least) {
        put_wrapped_choices(column, choices, n, least);
        return;
    }
    int height = column_height(column, input_choices, choices, n, columns);
    /* On an upright screen a few choices are listed one below the other, in reading order. */
    bool is_list = n <= LIST_CHOICES && column->canvas->app->style.orientation == PORTRAIT;
    if (column->air == AIR_WIDE && put_wide_choices(column, choices, n, is_list ? 1 : columns)) {
        return;
    }
    if (stays_whole(column, height)) {
        put_choices(column, column_take(column, height), choices, n, columns);
        return;
    }
    /* The choices cannot be kept together, so they are placed row by row, as many in each row as
     * fit side by side. */
    int one = column_height(column, input_choices, choices, 1, 1);
    bool is_upright = column->canvas->app->style.orientation == PORTRAIT;
    while (is_upright && columns > 1 && n >= (size_t)columns &&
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

void column_choices(struct column *column, const struct choice *choices, size_t n, int columns)
{
    column_group(column, put_choice_grid, &(struct key_grid){choices, n, columns});
}

/* Returns the number of columns for a grid of buttons labelled with words. It uses fewer than
 * requested if a label would have to break inside a word even in body type, the smallest size that
 * these buttons use. */
static int word_columns(const struct column *column, const struct key_grid *grid)
{
    const struct word_key *words = grid->items;
    struct ui ui = column_measuring(column);
    int columns = spread_columns(column, grid->n, grid->columns), gap = ui.style->key_gap_px;
    for (size_t i = 0; i < grid->n && columns > 1;) {
        struct text_block label = {.utf8 = words[i].label, .type = TYPE_BODY};
        int room = box_column(column_natural(column), 0, columns, gap).w - gap;
        if (widget_text_width(&ui, &label) > room && widget_text_lines(&ui, room, &label).is_torn) {
            columns--;
        } else {
            i++;
        }
    }
    return columns;
}

static void put_word_grid(struct column *column, const void *what)
{
    const struct key_grid *grid = what;
    const struct word_key *words = grid->items;
    size_t n = grid->n;
    int columns = word_columns(column, grid);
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

void column_words(struct column *column, const struct word_key *words, size_t n, int columns)
{
    column_group(column, put_word_grid, &(struct key_grid){words, n, columns});
}
