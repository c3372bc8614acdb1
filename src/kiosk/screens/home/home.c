#include "base/str.h"
#include "core/content/catalogue/large_type.h"
#include "core/i18n/msg/kiosk.h"
#include "kiosk/app/scan.h"
#include "kiosk/app/visit.h"
#include "kiosk/layout/chrome.h"
#include "kiosk/layout/menu.h"
#include "kiosk/layout/spoken.h"
#include "kiosk/screens/booking/sessions.h"
#include "kiosk/screens/emergency/sos.h"
#include "kiosk/screens/home/audience.h"
#include "kiosk/screens/home/more.h"
#include "kiosk/screens/home/offers.h"
#include "kiosk/screens/home/repeats.h"
#include "kiosk/screens/home/today.h"
#include "kiosk/screens/riders/riders.h"

#include <string.h>

/* Home: what there is today, and the station's menu for whoever stands there. Also the attract
 * screen, which looks like it and leads to it. */

enum { LARGE_ROWS = 3, BAR_MAX = 4 };

/* Where each kind of menu entry leads. */
static enum screen_id target_screen(enum menu_target target)
{
    static const enum screen_id of[MENU_TARGET_COUNT] = {
        [MENU_SERVICES] = SCREEN_SERVICES,
        [MENU_SERVICE] = SCREEN_SERVICE,
        [MENU_ACTIVITIES] = SCREEN_ACTIVITIES,
        [MENU_SERIES] = SCREEN_SERIES,
        [MENU_ROOMS] = SCREEN_ROOMS,
        [MENU_REQUESTS] = SCREEN_REQUESTS,
        [MENU_REQUEST] = SCREEN_REQUEST,
        [MENU_TICKETS] = SCREEN_TICKETS,
        [MENU_PAGE] = SCREEN_PAGE,
        [MENU_PLAN] = SCREEN_PLAN,
        [MENU_LEND] = SCREEN_LENDING,
        [MENU_SUPPLIES] = SCREEN_SUPPLIES,
        [MENU_QUEUE] = SCREEN_QUEUES,
        [MENU_ERRANDS] = SCREEN_ERRANDS,
    };
    return of[target];
}

static struct action menu_action(const struct app *app, const struct menu_item *item)
{
    if (item->is_quick && item->target == MENU_REQUESTS && sighting_is_offered(app, item->ref)) {
        return (struct action){ACT_GO, SCREEN_SIGHTING, item->ref};
    }
    if (item->is_quick && item->target == MENU_REQUEST) {
        return (struct action){ACT_NOTE, NOTE_TAP_OPEN, item->ref};
    }
    if (item->target == MENU_SUPPLIES && item->ref[0] != '\0') {
        return (struct action){ACT_GO, SCREEN_SUPPLY, item->ref};
    }
    if (item->target == MENU_QUEUE && item->ref[0] != '\0') {
        return (struct action){ACT_QUEUE, 0, item->ref};
    }
    if (item->target == MENU_LEND && item->ref[0] != '\0') {
        return (struct action){ACT_GO, SCREEN_THING, item->ref};
    }
    return (struct action){ACT_GO, (int64_t)target_screen(item->target), item->ref};
}

static const struct menu *menu_of(const struct app *app)
{
    return catalogue_menu_of_day(app->setup.catalogue, app->setup.station, app->visit.visitor,
                                 day_of_instant(app->setup.now));
}

/* ---- menu ---- */

/* The canvas's subject is the riders' check-in, where that is shown above the tiles. */
static bool has_check_in(const struct canvas *canvas)
{
    return canvas->subject != NULL;
}

/* Beside the check-in no tile is filled. */
static struct tile menu_tile(const struct canvas *canvas, const struct menu_item *item)
{
    struct tile tile = menu_tile_of(canvas, item);
    tile.tap = (struct tap){.id = item->id, .action = menu_action(canvas->app, item)};
    tile.kind = has_check_in(canvas) ? TILE_PLAIN : tile.kind;
    return tile;
}

struct tiles {
    const struct menu_item *items[64];
    size_t n;
};

static struct tiles tiles_of(const struct app *app, const struct menu *menu, enum menu_size size)
{
    struct tiles tiles = {0};
    for (size_t i = 0; i < menu->items_len && tiles.n < 64; i++) {
        if (menu->items[i].size == size && menu_shows_item(app, menu, &menu->items[i])) {
            tiles.items[tiles.n++] = &menu->items[i];
        }
    }
    if (size == MENU_SIZE_NORMAL && app->model.board_tile != nullptr && tiles.n < 64) {
        tiles.items[tiles.n++] = app->model.board_tile;
    }
    return tiles;
}

static struct tiles all_tiles(const struct app *app, const struct menu *menu)
{
    struct tiles all = tiles_of(app, menu, MENU_SIZE_LARGE);
    struct tiles plain = tiles_of(app, menu, MENU_SIZE_NORMAL);
    for (size_t i = 0; i < plain.n && all.n < 64; i++) {
        all.items[all.n++] = plain.items[i];
    }
    return all;
}

/* The tiles take the first of the cells. */
static void view_grid(const struct canvas *canvas, struct box box, const struct tiles *tiles,
                      int columns, int cells)
{
    struct tile *grid = arena_array(canvas->arena, tiles->n + 1, sizeof *grid);
    struct box *boxes = arena_array(canvas->arena, tiles->n + 1, sizeof *boxes);
    for (size_t i = 0; i < tiles->n; i++) {
        grid[i] = menu_tile(canvas, tiles->items[i]);
        boxes[i] = menu_cell(&canvas->app->style, box, columns, cells, (int)i);
    }
    widget_tiles(&canvas->ui, boxes, grid, tiles->n);
}

/* ---- the riders' check-in ---- */

enum { LINED_TILE_PX = 212 }; /* a title and two lines in large type */
enum { CHECK_IN_PX = 190 };   /* of a panel 1080 wide; upright, its width makes it stand out */

static void view_check_in(const struct canvas *canvas, struct box box)
{
    const struct style *style = &canvas->app->style;
    struct button button = *(const struct button *)canvas->subject;
    if (box.h < style_type_px(style, TYPE_BUTTON, 160)) {
        button.line = NULL;
    }
    if (box.h < style_type_px(style, TYPE_BUTTON, 104)) {
        button.size = BUTTON_BIG;
    }
    widget_button(&canvas->ui, box, &button);
}

/* Takes a row off the top of *box, higher than each of the rows of tiles that stay. */
static void view_check_in_above(const struct canvas *canvas, struct box *box, int rows)
{
    const struct style *style = &canvas->app->style;
    if (!has_check_in(canvas)) {
        return;
    }
    int height = (box->h - rows * style->gap_px) * 3 / (3 + 2 * rows);
    if (style->orientation == PORTRAIT && style->type_scale == SCALE_NORMAL &&
        height > style_px(style, CHECK_IN_PX)) {
        height = style_px(style, CHECK_IN_PX);
    }
    int most = box->h - rows * (style->gap_px + style->touch_px);
    /* In large type it gives up to a third of that if this lets the tiles keep their lines. */
    int left = box->h - rows * (style->gap_px + style_px(style, LINED_TILE_PX));
    most = style->type_scale == SCALE_LARGE && left >= height * 2 / 3 ? left : most;
    view_check_in(canvas,
                  box_cut_top(box, height > most && most >= style->touch_px ? most : height));
    box_cut_top(box, style->gap_px);
}

/* In a wide window it is a low bar. It takes its row off the top of *box. */
static void view_check_in_wide(const struct canvas *canvas, struct box *box, int rows)
{
    constexpr int LINED_PX = 136;
    const struct style *style = &canvas->app->style;
    struct button button = *(const struct button *)canvas->subject;
    int height = box->h / (rows > 2 ? rows + 2 : 4);
    height = height > style->button_px ? height : style->button_px;
    button.line = height >= style_px(style, LINED_PX) ? button.line : nullptr;
    widget_button(&canvas->ui, box_cut_top(box, height), &button);
    box_cut_top(box, style->gap_px);
}

/* ---- the menu in large type ---- */

/* More tiles than a page holds take two: the second has the others and who is there, and the way
 * between the two is at the same place on both. */
struct large_page {
    struct tiles tiles;
    size_t behind;      /* on the other one; 0: there is no other one */
    struct tiles later; /* of the first page: those that follow */
    bool has_who;
};

static struct large_page large_page_of(const struct app *app, const struct menu *menu,
                                       bool is_second)
{
    struct tiles all = all_tiles(app, menu);
    size_t first_holds = large_type_count_first(all.n, app->style.orientation == LANDSCAPE);
    struct large_page page = {.has_who = audience_can_be_chosen(app)};
    if (all.n == first_holds) {
        page.tiles = all;
        return page;
    }
    size_t first = is_second ? first_holds : 0;
    size_t most = is_second ? all.n - first_holds : first_holds;
    /* A wide second page has a place for the board's tile beside the way back. */
    bool has_one_more = app->model.board_tile != nullptr && app->style.orientation == LANDSCAPE;
    size_t holds = has_one_more ? LARGE_TILES + 1 : LARGE_TILES;
    page.tiles.n = most > holds ? holds : most;
    memcpy(page.tiles.items, all.items + first, page.tiles.n * sizeof all.items[0]);
    page.behind = is_second ? first_holds : all.n - first_holds;
    page.later.n = is_second ? 0 : page.behind;
    memcpy(page.later.items, all.items + first_holds, page.later.n * sizeof all.items[0]);
    page.has_who = page.has_who && is_second;
    return page;
}

/* Those who most need large type must not have to turn the page to find their own menu. */
static bool elder_button(const struct canvas *canvas, const struct large_page *page,
                         struct button *out)
{
    const struct app *app = canvas->app;
    struct accent *accent = arena_alloc(canvas->arena, sizeof *accent);
    *accent = style_accent(&app->style, AUDIENCE_ELDER);
    *out = (struct button){
        .tap = {.id = "visitor.elder", .action = {ACT_VISITOR, VISITOR_ELDER, NULL}},
        .label = T(canvas, MSG_HOME_ELDER),
        .icon = "elder",
        .accent = accent};
    return page->behind > 0 && app->visit.visitor != VISITOR_ELDER &&
           app->visit.visitor == visit_first(app) && visit_has_menu(app, VISITOR_ELDER);
}

/* The least height in which every tile has all its words. */
static int page_least_px(const struct canvas *canvas, struct box rest,
                         const struct large_page *page, bool is_second)
{
    const struct style *style = &canvas->app->style;
    int gap = style->gap_px, highest = 0;
    int width = box_column(box_inset(rest, style->margin_px, gap), 0, 2, gap).w;
    for (size_t i = 0; i < page->tiles.n; i++) {
        struct tile tile = menu_tile(canvas, page->tiles.items[i]);
        int least = widget_tile_least_px(&canvas->ui, width, &tile);
        highest = least > highest ? least : highest;
    }
    int rows = page->behind > 0 && !is_second ? LARGE_ROWS : ((int)page->tiles.n + 1) / 2;
    int least = rows * (highest + gap) + gap;
    least += has_check_in(canvas) && !is_second ? style_px(style, CHECK_IN_PX) + gap : 0;
    least += page->behind > 0 ? style->button_px + gap : 0;
    return least + (page->has_who ? style->inline_button_px + gap : 0);
}

/* That of the higher page: what is above does not move when one goes from the one to the other. */
static int large_least_px(const struct canvas *canvas, struct box rest, const struct menu *menu)
{
    struct large_page first = large_page_of(canvas->app, menu, false);
    struct large_page second = large_page_of(canvas->app, menu, true);
    int least = page_least_px(canvas, rest, &first, false);
    int other = page_least_px(canvas, rest, &second, true);
    return other > least ? other : least;
}

/* A few tiles and who is there, each as wide as the page and as high as a tile of the first one. */
static void view_few(const struct canvas *canvas, struct box box, const struct tiles *tiles,
                     bool has_who)
{
    int gap = canvas->app->style.gap_px;
    struct box foot = box_row(box, LARGE_ROWS - 1, LARGE_ROWS, gap);
    box.h = has_who ? foot.y - gap - box.y : box.h;
    if (has_who && audience_fits_stacked(canvas, foot)) {
        audience_view(canvas, foot);
    } else if (has_who) {
        audience_view(canvas, box_cut_bottom(&foot, canvas->app->style.inline_button_px));
    }
    view_grid(canvas, box, tiles, 1, (int)tiles->n);
}

static void view_buttons(const struct canvas *canvas, struct box row, struct button *buttons, int n)
{
    for (int i = 0; i < n; i++) {
        buttons[i].line = NULL;
    }
    if (n == 1) {
        widget_button(&canvas->ui, row, buttons);
    } else if (n > 1) {
        audience_put_buttons(&canvas->ui, row, buttons, n, canvas->app->style.gap_px);
    }
}

/* Takes its row off the foot of *box. The way to the other page is at the same place on both. */
static void view_page_buttons(const struct canvas *canvas, struct box *box,
                              const struct large_page *page)
{
    const struct style *style = &canvas->app->style;
    struct button buttons[3];
    /* On the second page its place stays empty. */
    int n = elder_button(canvas, page, buttons), skipped = n > 0 && page->has_who;
    n += rider_card_button(canvas, &buttons[n]);
    n += today_button(canvas, &buttons[n]);
    if (n == 0 && page->behind == 0) {
        return;
    }
    struct box row =
        box_cut_bottom(box, chrome_is_low(canvas) ? style->inline_button_px : style->button_px);
    box_cut_bottom(box, style->gap_px);
    if (page->behind > 0) {
        /* The other buttons take only the width of their words. */
        int width = 0;
        for (int i = 0; i < n; i++) {
            buttons[i].size = BUTTON_INLINE;
            buttons[i].icon = buttons[i].line = NULL;
            width += widget_button_width(&canvas->ui, &buttons[i]) + style->gap_px;
        }
        struct box left = box_cut_left(&row, width < row.w * 3 / 5 ? width : row.w * 3 / 5);
        left.w -= style->gap_px;
        view_buttons(canvas, left, buttons + skipped, n - skipped);
        more_view_button(canvas, row, page->later.items, page->later.n);
    } else {
        view_buttons(canvas, row, buttons, n);
    }
}

static void view_page_upright(const struct canvas *canvas, struct box box,
                              const struct large_page *page, bool is_second)
{
    enum { FEW = 2 };
    const struct style *style = &canvas->app->style;
    const struct tiles *tiles = &page->tiles;
    view_page_buttons(canvas, &box, page);
    if (is_second && tiles->n <= FEW) {
        view_few(canvas, box, tiles, page->has_who);
        return;
    }
    if (page->has_who) {
        audience_view(canvas, box_cut_bottom(&box, style->inline_button_px));
        box_cut_bottom(&box, style->gap_px);
    }
    if (!is_second) {
        view_check_in_above(canvas, &box, ((int)tiles->n + 1) / 2);
    }
    view_grid(canvas, box, tiles, 2, (int)tiles->n);
}

/* A low window has no height to spare for a button: the last of two columns of tiles leads to the
 * others. Of those a few leave the second column to who is there. */
static void view_page_low(const struct canvas *canvas, struct box box,
                          const struct large_page *page, bool is_second)
{
    enum { COLUMNS = 2 };
    const struct style *style = &canvas->app->style;
    const struct tiles *tiles = &page->tiles;
    int gap = style->gap_px, n = (int)tiles->n + (page->behind > 0 ? 1 : 0);
    int rows = page->behind > 0 && n <= LARGE_TILES ? LARGE_ROWS : (n + 1) / COLUMNS;
    bool is_few = is_second && page->has_who && n <= LARGE_ROWS + 1;
    if (page->has_who && !is_few) {
        audience_view(canvas, box_cut_bottom(&box, style->inline_button_px));
        box_cut_bottom(&box, gap);
    }
    if (!is_second) {
        view_check_in_above(canvas, &box, rows);
    }
    struct box foot = box_column(box_row(box, rows - 1, rows, gap), 1, COLUMNS, gap);
    if (is_few) {
        struct box right = box_column(box, 1, COLUMNS, gap);
        right.h = foot.y - gap - right.y;
        view_grid(canvas, box_column(box, 0, COLUMNS, gap), tiles, 1, (int)tiles->n);
        audience_view(canvas, right);
    } else if (page->behind > 0 && n < rows * COLUMNS) {
        /* Too few tiles are left to put one beside the button, so it has the whole row. */
        foot = box_row(box, rows - 1, rows, gap);
        box.h = foot.y - gap - box.y;
        view_grid(canvas, box, tiles, COLUMNS, (int)tiles->n);
    } else {
        view_grid(canvas, box, tiles, COLUMNS, n);
    }
    if (page->behind > 0) {
        more_view_button(canvas, foot, page->later.items, page->later.n);
    }
}

static void view_menu_large(const struct canvas *canvas, struct box box, const struct menu *menu)
{
    bool is_second = canvas->app->visit.shows_more;
    bool is_low = canvas->app->style.orientation == LANDSCAPE;
    struct large_page page = large_page_of(canvas->app, menu, is_second);
    is_second = is_second && page.behind > 0;
    if (is_low) {
        view_page_low(canvas, box, &page, is_second);
    } else {
        view_page_upright(canvas, box, &page, is_second);
    }
}

/* ---- the menu ---- */

/* Below the check-in of a wide window, all tiles have one size. */
static size_t count_large(const struct canvas *canvas, const struct menu *menu)
{
    bool are_equal = has_check_in(canvas) && canvas->app->style.orientation == LANDSCAPE;
    return are_equal ? 0 : tiles_of(canvas->app, menu, MENU_SIZE_LARGE).n;
}

static void view_menu(const struct canvas *canvas, struct box box, const struct menu *menu)
{
    const struct style *style = &canvas->app->style;
    if (style->type_scale == SCALE_LARGE) {
        view_menu_large(canvas, box, menu);
        return;
    }
    struct tiles all = all_tiles(canvas->app, menu);
    size_t large = count_large(canvas, menu);
    struct tile *tiles = arena_array(canvas->arena, all.n + 1, sizeof *tiles);
    struct box *boxes = arena_array(canvas->arena, all.n + 1, sizeof *boxes);
    int plain = (int)(all.n - large), columns = menu_columns(style, plain);
    int rows = (plain + columns - 1) / columns + (large > 0);
    if (has_check_in(canvas) && style->orientation == LANDSCAPE) {
        view_check_in_wide(canvas, &box, rows);
    } else {
        view_check_in_above(canvas, &box, rows);
    }
    for (size_t i = 0; i < all.n; i++) {
        tiles[i] = menu_tile(canvas, all.items[i]);
        boxes[i] = menu_box(style, box, large, all.n, i);
    }
    widget_tiles(&canvas->ui, boxes, tiles, large);
    widget_tiles(&canvas->ui, boxes + large, tiles + large, all.n - large);
}

/* The height of all rows of tiles in normal type, if those of each kind have these heights. */
static int measure_tiles(const struct canvas *canvas, const struct menu *menu, int large_px,
                         int plain_px)
{
    const struct style *style = &canvas->app->style;
    int large = menu ? (int)count_large(canvas, menu) : 0;
    int plain = menu ? (int)all_tiles(canvas->app, menu).n - large : 0;
    int columns = menu_columns(style, plain), gap = style->gap_px;
    bool has_column = !has_check_in(canvas) && menu_has_large_column(style, large, plain);
    columns = has_column ? menu_count_beside(plain) : columns;
    int height = gap + (plain + columns - 1) / columns * (style_px(style, plain_px) + gap);
    int rows = (large > 0 && !has_column ? 1 : 0) + (has_check_in(canvas) ? 1 : 0);
    height += rows * (style_px(style, large_px) + gap);
    return height + (audience_can_be_chosen(canvas->app) ? style->chip_px + gap : 0);
}

static struct tiles_wish wish_tiles(const struct canvas *canvas, struct box rest,
                                    const struct menu *menu)
{
    constexpr size_t FEW_TILES = 6;
    const struct style *style = &canvas->app->style;
    int offers = offers_height_px(canvas);
    if (menu != nullptr && style->type_scale == SCALE_LARGE) {
        /* A wide window has no height for the greeting above them. */
        int least =
            style->orientation == PORTRAIT ? large_least_px(canvas, rest, menu) + offers : rest.h;
        return (struct tiles_wish){.least_px = least, .usual_px = least};
    }
    bool are_many = menu != nullptr && tiles_of(canvas->app, menu, MENU_SIZE_NORMAL).n > FEW_TILES;
    bool is_crowded = are_many || has_check_in(canvas) || offers > 0;
    return (struct tiles_wish){
        .least_px = measure_tiles(canvas, menu, 130, 136) + offers,
        .usual_px =
            measure_tiles(canvas, menu, is_crowded ? 180 : 204, is_crowded ? 200 : 226) + offers};
}

/* A wide window has the seniors' button in the bar, because its tiles leave no room for it. */
static bool bar_has_elder_button(const struct canvas *canvas, const struct menu *menu,
                                 struct button *out)
{
    const struct app *app = canvas->app;
    if (menu == NULL || app->style.type_scale != SCALE_LARGE ||
        app->style.orientation != LANDSCAPE) {
        return false;
    }
    struct large_page page = large_page_of(app, menu, app->visit.shows_more);
    return elder_button(canvas, &page, out) && !page.has_who;
}

static size_t bar_buttons(const struct canvas *canvas, const struct menu *menu,
                          struct button *buttons, size_t max)
{
    size_t n = 0;
    for (size_t i = 0; menu && i < menu->items_len && n < max; i++) {
        const struct menu_item *item = &menu->items[i];
        if (item->size != MENU_SIZE_BAR || !menu_shows_item(canvas->app, menu, item)) {
            continue;
        }
        buttons[n++] = (struct button){
            .tap = {.id = item->id, .action = menu_action(canvas->app, item)},
            .label = canvas_text(canvas, item->name),
            .line = item->target == MENU_REQUEST && !text_is_empty(item->line)
                        ? menu_tile_of(canvas, item).line
                        : canvas_text(canvas, item->line),
            .icon = item->icon,
            .accent = menu_tile_of(canvas, item).accent,
        };
        if (canvas->app->style.type_scale == SCALE_LARGE && item->target == MENU_TICKETS) {
            buttons[n - 1].line = nullptr;
        }
    }
    return n;
}

/* Bars and offers can leave a small wide window too low for the check-in and three rows of tiles.
 */
static bool has_room_for_check_in(const struct canvas *canvas, struct box rest)
{
    const struct style *style = &canvas->app->style;
    bool has_who = style->type_scale != SCALE_LARGE && audience_can_be_chosen(canvas->app);
    int taken = style->bottom_px + style->gap_px + offers_height_px(canvas) +
                (has_who ? style->inline_button_px + style->gap_px : 0);
    return style->orientation == PORTRAIT ||
           rest.h - taken >= (LARGE_ROWS + 1) * (style->touch_px + style->gap_px);
}

/* The buttons of a full bar lose their icons where the words need the width. */
static void drop_bar_icons(const struct canvas *canvas, struct button *bar, size_t n)
{
    constexpr int WIDE_BUTTON_PX = 370;
    const struct app *app = canvas->app;
    bool has_listen = listen_is_offered(app) && spoken_is_in_bar(app);
    bool is_wide = app->style.orientation == LANDSCAPE;
    bool has_room = is_wide && app->style.type_scale == SCALE_NORMAL && n == 3 && !has_listen;
    for (size_t i = 0; has_room && i < n; i++) {
        has_room =
            widget_button_width(&canvas->ui, &bar[i]) <= style_px(&app->style, WIDE_BUTTON_PX);
    }
    for (size_t i = 0; !has_room && n + (has_listen && !is_wide) > 2 && i < n; i++) {
        bar[i].icon = nullptr;
    }
}

static void view(const struct app *app, struct canvas *canvas)
{
    const struct style *style = &app->style;
    struct box rest = chrome_begin(canvas);
    const struct menu *menu = menu_of(app);
    struct button bar[BAR_MAX];
    size_t n = rider_buttons(canvas, bar, bar_buttons(canvas, menu, bar, 1));
    struct button *check_in = arena_alloc(canvas->arena, sizeof *check_in);
    bool is_offered = rider_present_button(canvas, check_in);
    canvas->subject = is_offered && has_room_for_check_in(canvas, rest) ? check_in : NULL;
    if (is_offered && !has_check_in(canvas)) {
        check_in->size = BUTTON_BIG;
        check_in->line = NULL;
        check_in->kind = BUTTON_OUTLINE; /* Emergency is the bar's only filled button. */
        check_in->accent = nullptr;
        bar[n++] = *check_in;
    }
    /* Low tiles have no row to spare; a rider's bar has no room. */
    if (app->visit.visitor != VISITOR_RIDER && style->type_scale == SCALE_NORMAL &&
        !today_is_down(canvas) && today_button(canvas, &bar[n])) {
        n++;
    }
    struct button elder;
    if (n < 2 && bar_has_elder_button(canvas, menu, &elder)) {
        memmove(bar + 1, bar, n++ * sizeof *bar);
        bar[0] = elder;
    }
    bar[n++] = sos_button(canvas);
    drop_bar_icons(canvas, bar, n);
    chrome_bottom_home(canvas, &rest, bar, n);
    today_view(canvas, &rest, menu, wish_tiles(canvas, rest, menu));
    rest = box_inset(rest, style->margin_px, style->gap_px);
    if (today_is_down(canvas)) {
        today_view_down(canvas, rest);
        return;
    }
    offers_view(canvas, &rest);
    /* In large type who is there has its place among the tiles. */
    if (style->type_scale != SCALE_LARGE && audience_can_be_chosen(app)) {
        audience_view(canvas, box_cut_bottom(&rest, style->chip_px));
        box_cut_bottom(&rest, style->gap_px);
    }
    if (menu) {
        view_menu(canvas, rest, menu);
    } else {
        view_check_in_above(canvas, &rest, 2);
    }
}

static void speak_up(struct app *app, const char *request, struct effects *effects)
{
    const struct request_kind *kind = catalogue_find_request(app->setup.catalogue, request);
    if (note_can_be_whole(app, kind)) {
        note_open_whole(app, kind, effects);
    } else {
        app_act(app, &(struct action){ACT_GO, SCREEN_REQUEST, request}, effects);
    }
}

/* Tells the daily totals which tile, if any, has this action. */
static void note_tile(struct app *app, const struct action *action)
{
    const struct menu *menu = action->ref != NULL ? menu_of(app) : NULL;
    for (size_t i = 0; menu != NULL && i < menu->items_len; i++) {
        const struct menu_item *item = &menu->items[i];
        struct action own = menu_action(app, item);
        if (own.kind == action->kind && own.arg == action->arg && str_equal(own.ref, action->ref) &&
            menu_item_is_shown(item, app->setup.now)) {
            (void)str_copy(app->lasting.use.tile, sizeof app->lasting.use.tile, item->id);
            return;
        }
    }
}

static bool act(struct app *app, const struct action *action, struct effects *effects)
{
    note_tile(app, action);
    switch ((enum action_kind)action->kind) {
    case ACT_PRESENT:
        rider_check_in(app, effects);
        return true;
    case ACT_CARD_REPEAT:
        repeats_begin(app, (size_t)action->arg, effects);
        return true;
    case ACT_NOTE:
        speak_up(app, action->ref, effects);
        return true;
    case ACT_VISITOR:
        app->visit.visitor = (enum visitor)action->arg;
        /* What matters most to them stands on the first page. */
        app->visit.shows_more = false;
        app_restyle(app);
        app_load(app);
        return true;
    case ACT_MORE:
        app->visit.shows_more = !app->visit.shows_more;
        return true;
    default:
        return queue_act(app, action, effects);
    }
}

const struct screen screen_home = {.name = "home", .load = today_load, .view = view, .act = act};
