/* The header's tools, the broken network in it, and the bar below it: who helps, or an alert. */
#include "kiosk/layout/chrome.h"

#include "core/i18n/msg/alarms.h"
#include "core/i18n/msg/common.h"
#include "core/i18n/msg/forms.h"
#include "core/i18n/msg/intake.h"
#include "core/i18n/msg/kiosk.h"
#include "core/i18n/msg/riders.h"
#include "core/i18n/msg/studio.h"
#include "kiosk/app/alert.h"
#include "kiosk/app/card.h"
#include "kiosk/app/speak.h"
#include "kiosk/layout/promise_text.h"
#include "service/sync/client.h"

/* Air beside, and above and below where the window is low. */
enum { PAD_PX = 16, PAD_LOW_PX = 4 };

struct bar {
    const char *text, *button, *icon;
    enum role role;
    bool leads_back;
    /* Where its button leads. SCREEN_HOME: it is no alert's; SCREEN_CARD: it drops the card. */
    enum screen_id alert;
};

/* Large type on a glass as low as one of 15.6 inches leaves forms and slips no line to spare.
 * The header then has the alarm's numbers. */
static bool has_room_for_alert(const struct style *style, enum screen_id screen)
{
    enum { LOW_GLASS_MM = 230 };
    return screen == SCREEN_HOME || screen == SCREEN_ATTRACT || screen == SCREEN_ENROLL ||
           style->type_scale != SCALE_LARGE ||
           style->height_px * 1000 / style->px_per_m >= LOW_GLASS_MM;
}

/* What a visitor needs for a phone call. A wide window has the width for it on one line. */
static const char *own_alarm_words(const struct canvas *canvas)
{
    const struct app *app = canvas->app;
    const struct station *station =
        catalogue_find_station(app->setup.catalogue, app->setup.station);
    const char *numbers = promise_text_numbers(canvas, false);
    /* In large type, a form cannot spare the line. */
    bool has_room =
        app->style.type_scale != SCALE_LARGE || app_location(app)->screen == SCREEN_HOME;
    if (station == NULL || !has_room) {
        return numbers;
    }
    return arena_printf(canvas->arena, "%s%s%s", numbers,
                        app->style.orientation == LANDSCAPE ? " · " : "\n",
                        canvas_text(canvas, station->address));
}

/* These screens tell of an alarm themselves. */
static bool shows_alerts(enum screen_id screen)
{
    return screen == SCREEN_SOS || screen == SCREEN_RESPONSE || screen == SCREEN_DESK ||
           screen == SCREEN_LEDGER;
}

static bool needs_alarm_numbers(const struct app *app)
{
    return alert_is_waited_for(app) && !clerk_is_in(&app->visit.staff.clerk);
}

static struct bar alert_bar(const struct canvas *canvas)
{
    const struct alert *alert = &canvas->app->model.alert;
    enum screen_id screen = app_location(canvas->app)->screen;
    if (shows_alerts(screen) || !has_room_for_alert(&canvas->app->style, screen)) {
        return (struct bar){0};
    }
    if (needs_alarm_numbers(canvas->app)) {
        return (struct bar){.text = own_alarm_words(canvas),
                            .button = T(canvas, MSG_RESPONSE_LOOK),
                            .icon = "alert",
                            .role = ROLE_ALERT,
                            .alert = SCREEN_SOS};
    }
    if (alert->ringing == NULL && alert->response == NULL) {
        return (struct bar){0};
    }
    return (struct bar){alert->ringing != NULL ? T(canvas, MSG_ALARM_BAR)
                                               : TF(canvas, MSG_RESPONSE_BAR,
                                                    canvas_text(canvas, alert->response->name)),
                        T(canvas, MSG_RESPONSE_LOOK),
                        "alert",
                        ROLE_ALERT,
                        false,
                        SCREEN_RESPONSE};
}

/* A card's own pages need no reminder of it, and an emergency has no time for one. */
static bool shows_card(const struct canvas *canvas)
{
    const struct app *app = canvas->app;
    enum screen_id screen = app_location(app)->screen;
    /* The review has a line for the card, and needs the room for its terms. */
    bool is_said = screen == SCREEN_REVIEW && app->visit.draft.card.is_used;
    return (card_is_in_use(app) || app->visit.rider.was_put_away) && !is_said &&
           app->visit.helper[0] == '\0' && app->visit.badge == BADGE_QUIET &&
           !clerk_is_in(&app->visit.staff.clerk) && !canvas->has_keys &&
           screen != SCREEN_CARD_MADE && screen != SCREEN_CARD_END && screen != SCREEN_RESULT &&
           !shows_alerts(screen) && has_room_for_alert(&app->style, screen) &&
           alert_bar(canvas).text == NULL;
}

/* The header gives it where the bar cannot. */
static bool needs_order_to_leave(const struct app *app)
{
    enum screen_id screen = app_location(app)->screen;
    return app->model.evacuation != NULL && screen != SCREEN_SOS && screen != SCREEN_RESPONSE;
}

/* Staff must leave too, so this comes before a helper's name and is also on their own pages. */
static bool tells_to_leave(const struct app *app)
{
    return needs_order_to_leave(app) && app->visit.badge == BADGE_QUIET &&
           has_room_for_alert(&app->style, app_location(app)->screen);
}

static enum msg word_card(const struct app *app)
{
    bool must_type = app->visit.rider.parts != 0 && app->link.state == LINK_OFFLINE &&
                     app_location(app)->screen == SCREEN_FORM;
    /* Only the hub can tell whether a typed number is the card's, or the next visitor's. */
    bool has_typed = app_is_step_of_form(app_location(app)->screen) &&
                     (app->visit.draft.kind == DRAFT_REQUEST ||
                      (app->visit.draft.kind == DRAFT_BOOKING && app->visit.rider.parts != 0)) &&
                     app->visit.draft.contact.phone[0] != '\0';
    return has_typed ? MSG_CARD_SAME_PHONE : must_type ? MSG_CARD_TYPE_OFFLINE : MSG_CARD_IN_USE;
}

static struct bar bar_of(const struct canvas *canvas)
{
    static const enum msg notices[] = {[BADGE_UNKNOWN] = MSG_HELP_UNKNOWN,
                                       [BADGE_RETIRED] = MSG_HELP_RETIRED,
                                       [BADGE_LOCKED] = MSG_HELP_LOCKED,
                                       [BADGE_ENDED] = MSG_HELP_ENDED,
                                       [BADGE_ASKED] = MSG_STUDIO_SCAN};
    const struct app *app = canvas->app;
    if (app_location(app)->screen == SCREEN_PREVIEW) {
        return (struct bar){T(canvas, MSG_STUDIO_PREVIEW_LINE),
                            T(canvas, MSG_STUDIO_PREVIEW_END),
                            "eye",
                            ROLE_TEXT,
                            true,
                            SCREEN_HOME};
    }
    if (tells_to_leave(app)) {
        return (struct bar){.text = T(canvas, MSG_DANGER_LEAVE),
                            .button = T(canvas, MSG_RESPONSE_LOOK),
                            .icon = "alert",
                            .role = ROLE_ALERT,
                            .alert = SCREEN_RESPONSE};
    }
    if (shows_card(canvas) && app->visit.rider.was_put_away) {
        return (struct bar){.text = T(canvas, MSG_CARD_PUT_AWAY),
                            .button = T(canvas, MSG_HELP_NOTED),
                            .icon = "scan",
                            .role = ROLE_ALERT,
                            .alert = SCREEN_CARD};
    }
    if (shows_card(canvas)) {
        return (struct bar){.text = T(canvas, word_card(app)),
                            .button = T(canvas, MSG_CARD_NOT_ME),
                            .icon = "scan",
                            .role = ROLE_TEXT,
                            .alert = SCREEN_CARD};
    }
    if (app->visit.badge != BADGE_QUIET) {
        return (struct bar){T(canvas, notices[app->visit.badge]),
                            T(canvas, MSG_HELP_NOTED),
                            "alert",
                            ROLE_ALERT,
                            false,
                            SCREEN_HOME};
    }
    if (app->visit.helper[0] == '\0' || !app->setup.catalogue) {
        return alert_bar(canvas);
    }
    const struct staff *staff = catalogue_find_staff(app->setup.catalogue, app->visit.helper);
    const char *name = staff ? canvas_text(canvas, staff->name) : app->visit.helper_name;
    return (struct bar){TF(canvas, MSG_HELP_BY, name),
                        T(canvas, MSG_HELP_END),
                        "user",
                        ROLE_TEXT,
                        false,
                        SCREEN_HOME};
}

static struct tap bar_tap(const struct bar *bar)
{
    if (bar->alert == SCREEN_CARD) {
        return (struct tap){.id = bar->role == ROLE_ALERT ? "card.noted" : "card.drop",
                            .action = {.kind = ACT_CARD_DROP}};
    }
    if (bar->alert != SCREEN_HOME) {
        return (struct tap){.id = "nav.alert", .action = {ACT_GO, bar->alert, ""}};
    }
    return (struct tap){.id = bar->leads_back ? "nav.back" : "help.end",
                        .action = {.kind = bar->leads_back ? ACT_BACK : ACT_HELPER_END}};
}

static struct tool tool(const char *id, enum action_kind kind, const char *label, const char *icon)
{
    return (struct tool){
        .tap = {.id = id, .action = {.kind = (int)kind}}, .label = label, .icon = icon};
}

static struct tool speech_tool(const struct canvas *canvas)
{
    bool is_speaking = speak_is_reading(canvas->app);
    return (struct tool){
        .tap = {.id = "nav.speak", .action = {.kind = ACT_SPEAK}},
        .label = T(canvas, is_speaking ? MSG_NAV_HUSH : MSG_NAV_SPEAK),
        .icon = is_speaking ? "quiet" : "speaker",
    };
}

static size_t volume_tools(const struct canvas *canvas, struct tool *tools)
{
    int volume = canvas->app->visit.volume;
    tools[0] = (struct tool){
        .tap = {.id = "volume.less",
                .action = {.kind = ACT_VOLUME, .arg = -1},
                .state = volume > VOLUME_LEAST ? TAP_NORMAL : TAP_DISABLED},
        .label = T(canvas, MSG_SPEAK_QUIETER),
        .icon = "minus",
    };
    tools[1] = (struct tool){
        .tap = {.id = "volume.more",
                .action = {.kind = ACT_VOLUME, .arg = 1},
                .state = volume < VOLUME_MOST ? TAP_NORMAL : TAP_DISABLED},
        .label = T(canvas, MSG_SPEAK_LOUDER),
        .icon = "plus",
    };
    return 2;
}

const char *chrome_volume_words(const struct canvas *canvas)
{
    return TF(canvas, MSG_SPEAK_VOLUME, TN(canvas, canvas->app->visit.volume),
              TN(canvas, VOLUME_MOST));
}

static struct tool language_tool(const struct canvas *canvas)
{
    return tool("nav.lang", ACT_LANG, T(canvas, MSG_LANG_SWITCH), "globe");
}

static struct tool contrast_tool(const struct canvas *canvas)
{
    bool is_light = canvas->app->style.theme == THEME_LIGHT;
    return tool("nav.theme", ACT_THEME, T(canvas, is_light ? MSG_NAV_CONTRAST : MSG_NAV_COLOURS),
                "contrast");
}

static struct tool more_tool(const struct canvas *canvas)
{
    const char *behind[] = {language_tool(canvas).label, contrast_tool(canvas).label};
    struct tool more = tool("nav.tools", ACT_TOOLS, T(canvas, MSG_NAV_OTHERS), "globe");
    more.tap.about = text_join(canvas->arena, canvas->lang, behind, 2);
    return more;
}

/* Language, size, contrast, voice: always in this order. Contrast goes with large type, and is
 * shown where there is width for it: not beside the bar's button, which comes down with them. An
 * upright header in large type holds only three of these, so language and contrast are behind one.
 */
static size_t aid_tools(const struct canvas *canvas, struct tool *tools)
{
    const struct style *style = &canvas->app->style;
    bool is_large = style->type_scale == SCALE_LARGE, is_light = style->theme == THEME_LIGHT;
    bool is_folded = is_large && style->orientation == PORTRAIT && !chrome_has_low_tools(canvas);
    size_t n = 0;
    if (speak_shows_volume(canvas->app)) {
        n = volume_tools(canvas, tools);
    } else if (is_folded && canvas->app->visit.shows_tools) {
        tools[n++] = tool("nav.tools", ACT_TOOLS, T(canvas, MSG_PAD_CLOSE), "back");
        tools[n++] = language_tool(canvas);
        tools[n++] = contrast_tool(canvas);
        return n;
    } else {
        tools[n++] = is_folded ? more_tool(canvas) : language_tool(canvas);
        tools[n++] = tool("nav.large", ACT_LARGE,
                          T(canvas, is_large ? MSG_NAV_NORMAL : MSG_NAV_LARGE), "size");
    }
    struct bar bar = chrome_has_low_tools(canvas) ? bar_of(canvas) : (struct bar){0};
    if (bar.text) {
        tools[n++] = (struct tool){.tap = bar_tap(&bar), .label = bar.button, .icon = bar.icon};
    } else if (!is_folded && (is_large || !is_light || style->orientation == LANDSCAPE)) {
        tools[n++] = contrast_tool(canvas);
    }
    if (canvas->app->setup.can_speak) {
        tools[n++] = speech_tool(canvas);
    }
    return n;
}

size_t chrome_tools(const struct canvas *canvas, struct tool tools[TOOLS_MAX])
{
    size_t n = aid_tools(canvas, tools);
    if (call_is_offered(canvas->app)) {
        tools[n++] = tool("nav.call", ACT_CALL, T(canvas, MSG_NAV_CALL), "bell");
    }
    tools[n] = tool("nav.end", ACT_END, T(canvas, MSG_NAV_END), "exit");
    tools[n++].kind = TOOL_END;
    return n;
}

void chrome_offline(const struct canvas *canvas, struct page_header *header)
{
    const struct app *app = canvas->app;
    bool waits_for_content = app->setup.data_state == DATA_REPAIRED && !app->link.has_content;
    if (app->link.state != LINK_OFFLINE || !app->link.is_enrolled || app_is_retired(app) ||
        waits_for_content) {
        return;
    }
    if (app->link.is_refused) {
        header->offline = T(canvas, MSG_REFUSED_HEADER);
        header->offline_icon = "info";
        return;
    }
    int64_t minutes = (app->setup.at_ms - app->offline_since_ms) / (MINUTE_S * 1000);
    const char *more[2];
    size_t n = 0;
    if (minutes > 0) {
        more[n++] = TF(canvas, MSG_LINK_SINCE, TN(canvas, minutes));
    }
    if (app->link.pending > 0) {
        more[n++] = TF(canvas, MSG_LINK_PENDING, TN(canvas, app->link.pending));
    }
    header->offline =
        T(canvas, app->link.problem == SYNC_VERSION ? MSG_LINK_HUB_OLDER : MSG_LINK_OFFLINE);
    header->offline_more = text_join(canvas->arena, canvas->lang, more, n);
}

void chrome_alarm(const struct canvas *canvas, struct page_header *header)
{
    const struct app *app = canvas->app;
    if (needs_order_to_leave(app) && bar_of(canvas).alert != SCREEN_RESPONSE) {
        header->alarm = T(canvas, MSG_DANGER_LEAVE);
    } else if (needs_alarm_numbers(app) && app_location(app)->screen != SCREEN_SOS &&
               bar_of(canvas).alert != SCREEN_SOS) {
        header->alarm = promise_text_numbers(canvas, false);
        header->alarm_spoken = promise_text_numbers_and_address(canvas, true);
    }
}

static struct accent blacken(const struct style *style, struct accent strip)
{
    if (style->theme == THEME_LIGHT) {
        strip.deep = style->surface;
        strip.tint = strip.mid = style->ink;
    }
    return strip;
}

int chrome_bar(const struct canvas *canvas, const struct ui *ui, struct box rest)
{
    const struct style *style = &canvas->app->style;
    struct bar bar = bar_of(canvas);
    if (!bar.text) {
        return 0;
    }
    struct accent *accent = arena_alloc(canvas->arena, sizeof *accent);
    bool is_card = bar.alert == SCREEN_CARD;
    *accent =
        style_accent(style, bar.alert != SCREEN_HOME && !is_card ? AUDIENCE_ALARM : AUDIENCE_STAFF);
    struct accent strip = is_card ? blacken(style, *accent) : *accent;
    struct button button = {
        .tap = bar_tap(&bar),
        .label = bar.button,
        .size = BUTTON_INLINE,
        .accent = accent,
    };
    struct text_block words = {.utf8 = bar.text,
                               .type = TYPE_LEAD,
                               .face = FACE_BOLD,
                               .role = bar.role,
                               .ink = strip.deep,
                               .back = strip.tint};
    if (bar.alert == SCREEN_SOS) {
        words.about = promise_text_numbers_and_address(canvas, true);
        words.trait = TRAIT_TERSE;
    }
    int pad = style_px(style, PAD_PX), icon_px = style_px(style, 40);
    int air = style->orientation == LANDSCAPE ? style_px(style, PAD_LOW_PX) : pad;
    int above = (style->header_px - style->tool_px) / 2; /* from the header's tools to its edge */
    if (above + air < style->key_gap_px) {
        air = style->key_gap_px - above;
    }
    bool has_button = !chrome_has_low_tools(canvas);
    int button_w = widget_button_width(ui, &button);
    button_w = !has_button ? 0 : button_w > style->touch_px ? button_w : style->touch_px;
    struct box text = {style->margin_px + icon_px + pad, rest.y + air, 0, 0};
    text.w = rest.x + rest.w - style->margin_px - button_w - pad - text.x;
    struct ui quiet = widget_dry(ui);
    int text_h = widget_text(&quiet, text, &words);
    int height = has_button && style->inline_button_px > text_h ? style->inline_button_px : text_h;
    if (!ui->list) {
        return height + 2 * air;
    }
    draw_rect(ui->list, (struct box){rest.x, rest.y, rest.w, height + 2 * air}, 0, strip.tint);
    text.y += (height - text_h) / 2;
    widget_text(ui, text, &words);
    draw_icon(
        ui->list,
        (struct box){style->margin_px, rest.y + air + (height - icon_px) / 2, icon_px, icon_px},
        bar.icon, strip.deep, strip.mid);
    struct box at = {rest.x + rest.w - style->margin_px - button_w,
                     rest.y + air + (height - style->inline_button_px) / 2, button_w,
                     style->inline_button_px};
    if (has_button) {
        widget_button(ui, at, &button);
    }
    return height + 2 * air;
}
