#include "kiosk/layout/chrome.h"

#include <string.h>

#include "base/str.h"
#include "core/content/catalogue/notices.h"
#include "kiosk/layout/sentences.h"

/* What the station has to say today: news, changes, what falls out; and each of them as a code
 * that holds its very text, for the residents' group chat. That needs no server. */

/* Version 14 at level M, 73 modules: about 120 characters of Chinese. A denser code an old phone
 * does not read from a glass. */
enum { CODE_BYTES_MAX = 362 };
/* Of a panel 1080 wide. */
enum { BUTTON_GAP = 12, CODE_PANEL = 660 };

/* A notice that neither this column nor the next holds, with below_px for its button, fills this
 * one and goes on in the next, under its title again. Puts all but its last part, which is left in
 * *banner. */
static void put_first_parts(const struct canvas *canvas, struct column *column,
                            struct banner *banner, int below_px)
{
    enum { PART_LEAST_BYTES = 32 };
    while (strlen(banner->line) > PART_LEAST_BYTES &&
           !column_holds_soon(column, column_height(column, widget_banner, banner) + below_px)) {
        if (column_room(column) < column->box.h / 2) {
            column_break(column);
        }
        struct banner part = *banner;
        size_t len = strlen(part.line);
        do {
            len = sentences_len(banner->line, len * 9 / 10);
            part.line = arena_strndup(canvas->arena, banner->line, len);
        } while (len > PART_LEAST_BYTES &&
                 column_height(column, widget_banner, &part) > column_room(column));
        column_put(column, widget_banner, &part);
        column_break(column);
        banner->line += len + strspn(banner->line + len, " \n");
    }
}

static int put_button(const struct ui *ui, struct box box, const struct button *button)
{
    int width = widget_button_width(ui, button);
    return widget_button(ui, box_cut_right(&box, width < box.w ? width : box.w), button);
}

/* top_y: where the first notice begins. The right column of its page begins there too. */
static void put_notice(const struct canvas *canvas, struct column *column,
                       const struct notice *notice, int top_y)
{
    struct banner banner = notice_banner(canvas, notice);
    const char *posted = notices_say_posted(notice, canvas->lang, canvas->arena);
    if (posted != NULL && !str_starts(banner.title, posted)) {
        banner.line = arena_printf(canvas->arena, "%s%s%s", posted,
                                   banner.line[0] != '\0' ? " · " : "", banner.line);
    }
    struct button button = {.tap = {.id = arena_printf(canvas->arena, "share.%s", notice->id),
                                    .action = {ACT_GO, SCREEN_SHARE, notice->id},
                                    .about = banner.title},
                            .label = T(canvas, MSG_SHARE_OFFER),
                            .icon = "send",
                            .size = BUTTON_INLINE};
    int gap = style_px(&canvas->app->style, BUTTON_GAP);
    int below = gap + column_height(column, put_button, &button);
    column_space(column);
    put_first_parts(canvas, column, &banner, below);
    int both = column_height(column, widget_banner, &banner) + below;
    /* Alone at the top of a page the button would be nobody's. */
    if (both > column_room(column) && column_holds_soon(column, both)) {
        column_break(column);
        if (column_page(column) == 0 && top_y - column->y + both <= column_room(column)) {
            column->y = top_y;
        }
    }
    column_put(column, widget_banner, &banner);
    column_gap(column, gap);
    column_put(column, put_button, &button);
}

static const struct notice *notice_of(const struct app *app)
{
    const struct notice *notice = notice_shown(app, 0);
    for (size_t i = 1; notice && !str_equal(notice->id, app_location(app)->ref); i++) {
        notice = notice_shown(app, i);
    }
    return notice;
}

static void body(const struct canvas *canvas, struct column *column)
{
    column_title(column, T(canvas, MSG_NOTICES_TITLE), NULL);
    struct column below = column_trial(column);
    column_space(&below);
    const struct notice *notice = notice_shown(canvas->app, 0);
    if (!notice) {
        column_banner(column,
                      &(struct banner){TONE_BLUE, "info", T(canvas, MSG_NOTICES_NONE), NULL});
    }
    const struct notice *asked_for = notice_of(canvas->app); /* by a search */
    if (asked_for) {
        put_notice(canvas, column, asked_for, below.y);
    }
    for (size_t i = 1; notice; i++) {
        if (notice != asked_for) {
            put_notice(canvas, column, notice, below.y);
        }
        notice = notice_shown(canvas->app, i);
    }
}

static void view(const struct app *app, struct canvas *canvas)
{
    (void)app;
    struct box rest = chrome_begin(canvas);
    chrome_bottom(canvas, &rest, NULL, 0);
    chrome_column(canvas, rest, "list.notices", T(canvas, MSG_NOTICES_TITLE), body);
}

const struct screen screen_notices = {.name = "notices", .view = view};

/* ---- one of them for the group chat ---- */

/* It is read on another day and far from here, so it says whose it is, and has no “tomorrow”. */
static const char *message_of(const struct canvas *canvas, const struct notice *notice)
{
    const struct catalogue *catalogue = canvas->app->setup.catalogue;
    const struct station *station = catalogue_find_station(catalogue, canvas->app->setup.station);
    struct banner banner = notice_banner(canvas, notice);
    struct session_plan plan;
    if (notice->is_sudden && catalogue_find_session(catalogue, notice->sessions[0], &plan)) {
        banner.title = TF(canvas, MSG_NOTICES_SUDDEN, canvas_text(canvas, plan.series->name),
                          arena_printf(canvas->arena, "%s %s",
                                       text_day(canvas->arena, canvas->lang, plan.starts_at),
                                       text_clock(canvas->arena, plan.starts_at)));
    }
    const char *head =
        TF(canvas, MSG_SHARE_HEAD, station ? canvas_text(canvas, station->name) : "", banner.title);
    return banner.line[0] != '\0' ? arena_printf(canvas->arena, "%s\n%s", head, banner.line) : head;
}

static int put_code(const struct ui *ui, struct box box, const struct qr_panel *panel)
{
    box.h = panel->most_px;
    return widget_qr_panel(ui, box, panel);
}

static void body_share(const struct canvas *canvas, struct column *column)
{
    const struct notice *notice = notice_of(canvas->app);
    const char *message = message_of(canvas, notice);
    bool is_cut = strlen(message) > CODE_BYTES_MAX;
    if (is_cut) {
        const char *tail = T(canvas, MSG_SHARE_REST);
        size_t len = sentences_len(message, CODE_BYTES_MAX - strlen(tail));
        message = arena_printf(canvas->arena, "%.*s%s", (int)len, message, tail);
    }
    column_title(column, T(canvas, MSG_SHARE_OFFER), notice_title(canvas, notice));
    column_space(column);
    int most = style_px(&canvas->app->style, CODE_PANEL), room = column_room(column);
    struct qr_panel panel = {.payload = message,
                             .caption = T(canvas, MSG_SHARE_SCAN),
                             .line = T(canvas, is_cut ? MSG_SHARE_TOO_LONG : MSG_SHARE_HOW),
                             .most_px = room < most ? room : most};
    column_put(column, put_code, &panel);
}

static void view_share(const struct app *app, struct canvas *canvas)
{
    struct box rest = chrome_begin(canvas);
    if (!notice_of(app)) {
        chrome_gone(canvas, rest);
        return;
    }
    chrome_bottom(canvas, &rest, NULL, 0);
    chrome_column(canvas, rest, "list.share", T(canvas, MSG_SHARE_OFFER), body_share);
}

/* Somebody looks for their phone here, and for its scanner. */
const struct screen screen_share = {.name = "share", .is_entering = true, .view = view_share};
