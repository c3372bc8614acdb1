/* A broadcast's programme, by its series; and one of its sessions as a code to watch it by, which
 * is that of its replay once it is over. */
#include "core/i18n/msg/neighbours.h"
#include "features/teams/content.h"
#include "kiosk/layout/chrome.h"

/* CODE_PANEL: of a panel 1080 wide. */
enum { DATES_SHOWN = 5, REACH_DAYS = 120, CODE_PANEL = 620 };

/* ---- the programme ---- */

/* The nearest dates that are to come, or those that are over and have a replay. */
static size_t put_dates(const struct canvas *canvas, struct column *column, bool are_over)
{
    const struct app *app = canvas->app;
    const struct broadcast *broadcast = canvas->subject;
    day_number today = day_of_instant(app->setup.now);
    struct row rows[DATES_SHOWN];
    size_t n = 0;
    for (int i = -1; i < REACH_DAYS && n < DATES_SHOWN; i++) {
        struct broadcast_date date = broadcast_on(broadcast, are_over ? today - i : today + i);
        struct session_plan plan;
        char id[CONTENT_ID_SIZE];
        session_id_make(broadcast->series, date.day, -1, id);
        if (!catalogue_find_session(app->setup.catalogue, id, &plan) || plan.is_withdrawn ||
            (plan.ends_at <= app->setup.now) != are_over || (are_over && date.replay[0] == '\0')) {
            continue;
        }
        const char *when = text_moment(canvas->arena, canvas->lang, plan.starts_at, app->setup.now);
        bool has_name = !text_is_empty(date.name);
        rows[n] = (struct row){
            .tap = {.id =
                        arena_printf(canvas->arena, "%s.%zu", are_over ? "replay" : "live", n + 1),
                    .action = {ACT_GO, SCREEN_BROADCAST, arena_strdup(canvas->arena, id)}},
            .title = has_name ? canvas_text(canvas, date.name) : when,
            .line = has_name ? when : NULL,
            .end = ROW_CHEVRON};
        if (!are_over && plan.starts_at <= app->setup.now) {
            rows[n].tag = (struct tag){.label = T(canvas, MSG_BROADCAST_ON_AIR), .tone = TONE_GOOD};
        }
        n++;
    }
    if (n > 0) {
        column_titled_rows(column, T(canvas, are_over ? MSG_BROADCAST_PAST : MSG_BROADCAST_COMING),
                           rows, n);
    }
    return n;
}

static const struct series *series_of(const struct app *app)
{
    return catalogue_find_series(app->setup.catalogue, app_location(app)->ref);
}

static void body_programme(const struct canvas *canvas, struct column *column)
{
    const struct broadcast *broadcast = canvas->subject;
    column_title(column, canvas_text(canvas, series_of(canvas->app)->shown),
                 canvas_text(canvas, broadcast->themes));
    column_content(column);
    if (put_dates(canvas, column, false) == 0) {
        column_banner(column,
                      &(struct banner){TONE_BLUE, "info", T(canvas, MSG_BROADCAST_NONE), NULL});
    }
    (void)put_dates(canvas, column, true);
}

static void view_programme(const struct app *app, struct canvas *canvas)
{
    struct box rest = chrome_begin(canvas);
    canvas->subject = catalogue_broadcast_of(app->setup.catalogue, app_location(app)->ref);
    if (!canvas->subject || !series_of(app)) {
        chrome_gone(canvas, rest);
        return;
    }
    chrome_bottom(canvas, &rest, NULL, 0);
    chrome_column(canvas, rest, "list.broadcasts", T(canvas, MSG_BROADCAST_COMING), body_programme);
}

const struct screen screen_broadcasts = {.name = "broadcasts", .view = view_programme};

/* ---- one date ---- */

struct shown {
    struct session_plan plan;
    struct broadcast_date date;
};

static int put_code(const struct ui *ui, struct box box, const struct qr_panel *panel)
{
    box.h = panel->most_px;
    return widget_qr_panel(ui, box, panel);
}

static void body_code(const struct canvas *canvas, struct column *column)
{
    const struct shown *shown = canvas->subject;
    instant now = canvas->app->setup.now;
    bool is_over = shown->plan.ends_at <= now;
    struct text title =
        text_is_empty(shown->date.name) ? shown->plan.series->shown : shown->date.name;
    const char *when = text_moment(canvas->arena, canvas->lang, shown->plan.starts_at, now);
    if (is_over && shown->date.replay[0] == '\0') {
        column_title(column, canvas_text(canvas, title), when);
        column_banner(
            column, &(struct banner){TONE_BLUE, "info", T(canvas, MSG_BROADCAST_NO_REPLAY), NULL});
        return;
    }
    column_title(column, T(canvas, is_over ? MSG_BROADCAST_SCAN_REPLAY : MSG_BROADCAST_SCAN_LIVE),
                 canvas_text(canvas, title));
    column_space(column);
    int most = style_px(&canvas->app->style, CODE_PANEL), room = column_room(column);
    struct qr_panel panel = {.payload = is_over ? shown->date.replay : shown->date.live,
                             .caption = when,
                             .line = T(canvas, shown->plan.starts_at > now ? MSG_BROADCAST_HOW_LATER
                                                                           : MSG_BROADCAST_HOW),
                             .most_px = room < most ? room : most};
    column_put(column, put_code, &panel);
}

static void view_code(const struct app *app, struct canvas *canvas)
{
    struct box rest = chrome_begin(canvas);
    struct shown *shown = arena_alloc(canvas->arena, sizeof *shown);
    struct session_ref ref;
    const char *id = app_location(app)->ref;
    const struct broadcast *broadcast =
        session_id_parse(id, &ref) ? catalogue_broadcast_of(app->setup.catalogue, ref.bookable)
                                   : NULL;
    if (!broadcast || !catalogue_find_session(app->setup.catalogue, id, &shown->plan) ||
        shown->plan.is_withdrawn) {
        chrome_gone(canvas, rest);
        return;
    }
    shown->date = broadcast_on(broadcast, ref.day);
    canvas->subject = shown;
    chrome_bottom(canvas, &rest, NULL, 0);
    chrome_column(canvas, rest, "list.broadcast", T(canvas, MSG_BROADCAST_ROW_ONE), body_code);
}

/* Somebody looks for their phone here, and for its scanner. */
const struct screen screen_broadcast = {
    .name = "broadcast", .is_entering = true, .view = view_code};
