/* The list of events. It shows each coming event once, or the sessions of one day, or one category.
 * The location's `arg` is the chosen day as in days.h. Its `filter` is a category, or "*" for all
 * of them, and is empty while the days are offered. */
#include "base/str.h"
#include "core/content/catalogue/ended.h"
#include "core/domain/calendar.h"
#include "core/i18n/msg/bookings.h"
#include "core/i18n/msg/event_list.h"
#include "core/i18n/msg/kiosk.h"
#include "kiosk/layout/described.h"
#include "kiosk/layout/menu.h"
#include "kiosk/screens/booking/coming.h"
#include "kiosk/screens/booking/days.h"
#include "lib/ui/card.h"
#include "lib/ui/pills.h"
#include "service/describe/elsewhere.h"
#include "service/describe/event.h"

static bool is_by_kind(const struct app *app)
{
    return app_location(app)->filter[0] != '\0';
}

static const char *find_category(const struct app *app)
{
    return str_equal(app_location(app)->filter, "*") ? "" : app_location(app)->filter;
}

static bool has_day(const struct app *app)
{
    return !is_by_kind(app) && app_location(app)->arg > 0;
}

static day_number find_day(const struct app *app)
{
    return day_of_instant(app->setup.now) + app_location(app)->arg - 1;
}

static void load(struct app *app)
{
    struct location *location = app_location_mutable(app);
    if (location->ref[0] != '\0') {
        /* The menu may lead straight to a kind. */
        str_copy(location->filter, sizeof location->filter, location->ref);
        location->ref[0] = '\0';
    }
    coming_load(app, find_category(app));
}

/* ---- the filters, at the foot of the list ---- */

static size_t list_days(const struct canvas *canvas, int word_px, struct chip out[DAYS_SHOWN + 1])
{
    const struct app *app = canvas->app;
    size_t n = 0;
    out[n++] = (struct chip){.tap = {.id = "days.all",
                                     .action = {ACT_DAY, -1, nullptr},
                                     .state = has_day(app) ? TAP_NORMAL : TAP_CHOSEN},
                             .label = T(canvas, MSG_CATALOGUE_ALL)};
    for (int d = 0; d < DAYS_SHOWN; d++) {
        day_number day = day_of_instant(app->setup.now) + d;
        bool is_chosen = has_day(app) && find_day(app) == day;
        if (is_chosen || coming_has_day(canvas, day)) {
            out[n++] = (struct chip){
                .tap = {.id = arena_printf(canvas->arena, "day.%d", d),
                        .action = {ACT_DAY, d, nullptr},
                        .state = is_chosen ? TAP_CHOSEN : TAP_NORMAL,
                        .about = text_date(canvas->arena, canvas->lang, instant_of_day(day, 0))},
                .label = days_word(canvas, d, word_px)};
        }
    }
    return n;
}

/* Offers the days of the next week on which there is something. */
static void put_days(const struct canvas *canvas, struct box *box)
{
    const struct style *style = &canvas->app->style;
    struct chip days[DAYS_SHOWN + 1];
    size_t n = list_days(canvas, box->w, days);
    if (!pills_fit(&canvas->ui, box->w, days, n)) {
        n = list_days(canvas, 0, days);
    }
    if (n == 1) {
        return;
    }
    size_t across = pills_fit(&canvas->ui, box->w, days, n) ? n : (n + 1) / 2;
    if (across < n) {
        pills_put(&canvas->ui, box_cut_bottom(box, style->chip_px), days + across, n - across);
        box_cut_bottom(box, style->key_gap_px);
    }
    pills_put(&canvas->ui, box_cut_bottom(box, style->chip_px), days, across);
    box_cut_bottom(box, style->gap_px);
}

static struct chip *list_kinds(const struct canvas *canvas, size_t *n)
{
    const struct app_setup *setup = &canvas->app->setup;
    const char *shown = app_location(canvas->app)->filter;
    struct chip *chips =
        arena_array(canvas->arena, setup->catalogue->categories_len + 1, sizeof *chips);
    chips[0] = (struct chip){.tap = {.id = "kind.all",
                                     .action = {ACT_FILTER, 0, "*"},
                                     .state = str_equal(shown, "*") ? TAP_CHOSEN : TAP_NORMAL},
                             .label = T(canvas, MSG_CATALOGUE_ALL)};
    *n = 1;
    for (size_t i = 0; i < setup->catalogue->categories_len; i++) {
        const struct category *category = &setup->catalogue->categories[i];
        if (category->of == CATEGORY_OF_ACTIVITIES &&
            ended_has_events(setup->catalogue, setup->station, category->id, setup->now)) {
            chips[(*n)++] = (struct chip){
                .tap = {.id = arena_printf(canvas->arena, "kind.%s", category->id),
                        .action = {ACT_FILTER, 0, category->id},
                        .state = str_equal(shown, category->id) ? TAP_CHOSEN : TAP_NORMAL},
                .label = canvas_text(canvas, category->name)};
        }
    }
    return chips;
}

/* Returns false if the categories would leave the cards too little room. */
static bool put_kinds(const struct canvas *canvas, struct box *box)
{
    const struct ui dry = widget_dry(&canvas->ui);
    size_t n = 0;
    const struct chip *chips = list_kinds(canvas, &n);
    int height = widget_chips(&dry, (struct box){.w = box->w}, chips, n);
    if (5 * height > 2 * box->h) {
        return false;
    }
    widget_chips(&canvas->ui, box_cut_bottom(box, height), chips, n);
    box_cut_bottom(box, canvas->app->style.gap_px);
    return true;
}

static void put_only_kinds(const struct canvas *canvas, struct column *column)
{
    size_t n = 0;
    const struct chip *chips = list_kinds(canvas, &n);
    column_title(column, T(canvas, MSG_ACTIVITIES_BY_KIND), nullptr);
    column_chips(column, chips + 1, n - 1);
}

/* Takes the filter's room off *box. Returns false if the categories need a page of their own. */
static bool put_filter(const struct canvas *canvas, struct box *box)
{
    if (is_by_kind(canvas->app)) {
        return put_kinds(canvas, box);
    }
    put_days(canvas, box);
    return true;
}

/* ---- the page ---- */

static struct button make_switch(const struct canvas *canvas, bool leads_to_kinds)
{
    bool has_icon = canvas->app->style.type_scale == SCALE_NORMAL;
    const char *icon = leads_to_kinds ? "list" : "calendar";
    return (struct button){
        .tap = {.id = leads_to_kinds ? "by.kind" : "by.day",
                .action = {ACT_FILTER, 0, leads_to_kinds ? "*" : ""}},
        .label = T(canvas, leads_to_kinds ? MSG_ACTIVITIES_BY_KIND : MSG_ACTIVITIES_BY_DAY),
        .icon = has_icon ? icon : nullptr};
}

static struct button make_mine(const struct canvas *canvas)
{
    return (struct button){.tap = {.id = "activities.mine", .action = {ACT_GO, SCREEN_TICKETS, ""}},
                           .label = T(canvas, MSG_ACTIVITIES_MINE),
                           .icon =
                               canvas->app->style.type_scale == SCALE_NORMAL ? "ticket" : nullptr};
}

/* Every page leads to her bookings. An upright bar holds only two buttons, so a list of several
 * pages has that one below its cards. */
static bool has_mine_in_bar(const struct canvas *canvas, int pages)
{
    return pages == 1 || canvas->app->style.orientation == LANDSCAPE;
}

static void put_bottom(const struct canvas *canvas, struct box rest, bool has_kinds, int page,
                       int pages)
{
    const struct style *style = &canvas->app->style;
    bool has_icons = style->type_scale == SCALE_NORMAL;
    struct button buttons[3];
    size_t n = 0;
    if (page == 0) {
        buttons[n++] = make_switch(canvas, !has_kinds);
    }
    if (has_mine_in_bar(canvas, pages)) {
        buttons[n++] = make_mine(canvas);
    }
    if (page > 0) {
        buttons[n++] = (struct button){
            .tap = {.id = "nav.previous", .action = {.kind = ACT_PAGE, .arg = page - 1}},
            .label = T(canvas, MSG_NAV_PREVIOUS),
            .icon = has_icons ? "up" : nullptr};
    }
    if (pages > 1) {
        buttons[n++] = (struct button){
            .tap = {.id = "nav.next",
                    .action = {.kind = ACT_PAGE, .arg = page + 1},
                    .state = page + 1 < pages ? TAP_NORMAL : TAP_DISABLED},
            .label = T(canvas, MSG_NAV_NEXT),
            .line = TF(canvas, MSG_NAV_PAGE, TN(canvas, page + 1), TN(canvas, pages))};
    }
    chrome_bottom(canvas, &rest, buttons, n);
}

/* Returns what the field says beside the title, or NULL. */
static const char *say_count(const struct canvas *canvas, const struct event_grid *grid)
{
    const struct app *app = canvas->app;
    if (grid->n == 0) {
        return nullptr;
    }
    if (!has_day(app)) {
        int64_t running = (int64_t)coming_count_running(app), all = (int64_t)grid->n;
        return running > 0 && running < all ? TF(canvas, MSG_EVENT_LIST_RUNNING,
                                                 TN(canvas, running), TN(canvas, all - running))
                                            : TF(canvas, MSG_EVENT_LIST_COMING, TN(canvas, all));
    }
    const char *day = text_day(canvas->arena, canvas->lang, instant_of_day(find_day(app), 0));
    size_t held = grid->n - coming_count_called_off(app, find_day(app));
    return held > 0 ? TF(canvas, MSG_EVENT_LIST_ON_DAY, day, TN(canvas, (int64_t)held)) : day;
}

static const char *say_none(const struct canvas *canvas)
{
    const struct describer by = described_by(canvas);
    if (has_day(canvas->app)) {
        return describe_empty_day(&by).label;
    }
    return T(canvas, find_category(canvas->app)[0] != '\0' ? MSG_ACTIVITIES_NONE_KIND
                                                           : MSG_EVENT_LIST_NONE);
}

/* Draws the field, and returns the room for the cards and the filter. */
static struct box put_field(const struct canvas *canvas, struct box rest, const char *title,
                            const struct event_grid *grid)
{
    const struct style *style = &canvas->app->style;
    int overlap_px = style_px(style, style->orientation == LANDSCAPE ? 130 : 190);
    draw_name(canvas->ui.list, title);
    chrome_field(canvas, &rest,
                 &(struct page_field){
                     .title = title, .line = say_count(canvas, grid), .overlap_px = overlap_px});
    box_cut_bottom(&rest, style->gap_px);
    return box_inset(rest, style->margin_px, 0);
}

static void add_list_node(const struct canvas *canvas, struct box box, const char *title, int page,
                          int pages)
{
    draw_node(canvas->ui.list, box,
              &(struct draw_node){.role = ROLE_LIST,
                                  .name = title,
                                  .id = "list.activities",
                                  .has_scroll = true,
                                  .scroll = {page * box.h, pages * box.h, box.h}});
}

/* A station without events lists those of its neighbours. Returns false if it does not. */
static bool show_elsewhere(struct canvas *canvas, struct box rest, const char *title)
{
    const struct describer by = described_by(canvas);
    struct description events = {.title = title, .icon = "calendar"};
    if (by.station != nullptr) {
        describe_events_elsewhere(&by, &events);
    }
    if (events.n > 0) {
        events.line = T(canvas, MSG_ACTIVITIES_NONE_AT_ALL);
        described_show(canvas, rest, "list.activities", &events);
    }
    return events.n > 0;
}

/* The days would add nothing to a list that has all their sessions on one page. In normal type the
 * bar's two buttons take their place below the cards. Returns false if the list is longer. */
static bool show_short_list(const struct canvas *canvas, struct box whole, const char *title,
                            const struct event_grid *grid)
{
    const struct app *app = canvas->app;
    if (is_by_kind(app) || has_day(app) || grid->banners_n > 0 ||
        !coming_lists_every_session(app)) {
        return false;
    }
    struct canvas quiet = *canvas;
    quiet.ui = widget_dry(&canvas->ui);
    struct box rest = whole;
    chrome_bottom(&quiet, &rest, nullptr, 0);
    struct box box = put_field(&quiet, rest, title, grid), above = box;
    if (event_grid_count_pages(canvas, box, grid) > 1) {
        return false;
    }
    /* One event needs no categories. */
    const struct button both[] = {make_switch(canvas, true), make_mine(canvas)};
    int n = grid->n > 1 ? 2 : 1;
    const struct button *ways = both + 2 - n;
    struct box below = box_cut_bottom(&above, app->style.inline_button_px + app->style.lip_px);
    box_cut_bottom(&above, app->style.gap_px);
    bool has_strips =
        app->style.type_scale == SCALE_NORMAL && event_grid_keeps_cards(canvas, box, above, grid);
    (void)put_field(canvas, rest, title, grid);
    event_grid_put(canvas, has_strips ? above : box, grid, 0);
    for (int i = 0; has_strips && i < n; i++) {
        card_strip(
            &canvas->ui, box_column(below, i, n, app->style.gap_px),
            &(struct strip){.tap = ways[i].tap, .icon = ways[i].icon, .title = ways[i].label});
    }
    chrome_bottom(canvas, &whole, ways, has_strips ? 0 : (size_t)n);
    return true;
}

static void view(const struct app *app, struct canvas *canvas)
{
    const struct box whole = chrome_begin(canvas);
    const char *title =
        menu_title(canvas, MENU_ACTIVITIES, find_category(app), T(canvas, MSG_ACTIVITIES_TITLE));
    const struct event_grid grid = has_day(app) ? coming_list_day(canvas, find_day(app))
                                                : coming_list_events(canvas, !is_by_kind(app));
    bool is_empty = grid.n == 0 && grid.banners_n == 0;
    if (is_empty ? show_elsewhere(canvas, whole, title)
                 : show_short_list(canvas, whole, title, &grid)) {
        return;
    }
    /* The bottom bar is drawn last, because its buttons depend on the number of pages. */
    struct canvas quiet = *canvas;
    quiet.ui = widget_dry(&canvas->ui);
    struct box rest = whole;
    chrome_bottom(&quiet, &rest, nullptr, 0);
    struct box box = put_field(&quiet, rest, title, &grid);
    bool has_filter = put_filter(&quiet, &box);
    if (!has_filter && find_category(app)[0] == '\0') {
        const struct button back = make_switch(canvas, false);
        rest = whole;
        chrome_bottom(canvas, &rest, &back, 1);
        chrome_column(canvas, rest, "list.activities", title, put_only_kinds);
        return;
    }
    int pages = event_grid_count_pages(canvas, box, &grid);
    struct box below_cards = {};
    if (!has_mine_in_bar(canvas, pages)) {
        below_cards = box_cut_bottom(&box, app->style.inline_button_px);
        box_cut_bottom(&box, app->style.gap_px);
        pages = event_grid_count_pages(canvas, box, &grid);
    }
    int page = app_location(app)->page < pages ? app_location(app)->page : pages - 1;
    struct box with_filter = put_field(canvas, rest, title, &grid);
    if (pages > 1) {
        add_list_node(canvas, box, title, page, pages);
    }
    if (is_empty) {
        event_grid_put_empty(canvas, box, say_none(canvas), T(canvas, MSG_EVENT_LIST_NONE_HINT));
    } else {
        event_grid_put(canvas, box, &grid, page);
    }
    if (!has_mine_in_bar(canvas, pages)) {
        struct button mine = make_mine(canvas);
        mine.size = BUTTON_INLINE;
        widget_button(&canvas->ui, below_cards, &mine);
    }
    (void)put_filter(canvas, &with_filter);
    put_bottom(canvas, whole, is_by_kind(app) && has_filter, page, pages);
}

static bool act(struct app *app, const struct action *action, struct effects *effects)
{
    (void)effects;
    struct location *location = app_location_mutable(app);
    switch ((enum action_kind)action->kind) {
    case ACT_DAY:
        location->arg = (int)action->arg + 1;
        location->page = 0;
        return true;
    case ACT_FILTER:
        str_copy(location->filter, sizeof location->filter, action->ref);
        location->arg = location->page = 0;
        app_load(app);
        return true;
    default:
        return false;
    }
}

const struct screen screen_activities = {
    .name = "activities", .load = load, .view = view, .act = act};
