#include "kiosk/screens/emergency/sos.h"

#include <stdio.h>
#include <string.h>

#include "base/hash.h"
#include "base/str.h"
#include "core/i18n/msg/alarms.h"
#include "core/i18n/msg/hall.h"
#include "core/i18n/msg/hours.h"
#include "core/i18n/msg/intake.h"
#include "core/i18n/msg/requests.h"
#include "core/i18n/msg/search.h"
#include "features/emergency/alarm_trust.h"
#include "features/emergency/press.h"
#include "kiosk/app/speak.h"
#include "kiosk/layout/chrome.h"
#include "kiosk/screens/emergency/sos_panel.h"
#include "service/sync/client.h"

/* The values of the location's `arg`, which says whether the screen is asking to confirm cancelling
 * the alarm. That question goes away if it is not answered. */
enum { SHOWS_STATE, ASKS_TO_CANCEL };
constexpr int QUESTION_MS = 20 * 1000;

struct button sos_button(const struct canvas *canvas)
{
    return (struct button){.tap = {.id = "nav.sos", .action = {ACT_GO, SCREEN_SOS, ""}},
                           .label = T(canvas, MSG_SOS_TITLE),
                           .icon = "alert",
                           .kind = BUTTON_ALARM};
}

struct button sos_quiet_button(const struct canvas *canvas)
{
    struct button button = sos_button(canvas);
    button.kind = BUTTON_ALARM_QUIET;
    return button;
}

const char *sos_say_by_text(const struct canvas *canvas)
{
    const struct app *app = canvas->app;
    return TF(canvas, MSG_SOS_DEAF,
              emergency_find_police_text(app->setup.catalogue, app->setup.station));
}

/* ---- what is known ---- */

/* Returns whether a responder has accepted the alarm and still counts as coming. An acceptance made
 * through a link in a message lapses unless it is confirmed within ALARM_CONFIRM_MINUTES. That is
 * computed here, because an offline kiosk would not be told. */
static bool is_taken(const struct app *app, const struct alarm *alarm)
{
    return alarm->taken_at != 0 && (alarm->arrived_at != 0 || !app->model.alert.has_taker_left) &&
           (!alarm->is_by_link ||
            app->setup.now < alarm->taken_at + (instant)ALARM_CONFIRM_MINUTES * MINUTE_S);
}

static bool is_overdue(const struct app *app, const struct alarm *alarm)
{
    return alarm_is_overdue_at(alarm, app->model.alert.has_taker_left, app->setup.now);
}

static struct banner taken_message(const struct canvas *canvas)
{
    const struct alert *alert = &canvas->app->model.alert;
    bool has_name = alert->taker[0] != '\0';
    if (alert->own->arrived_at != 0) {
        const char *who = has_name ? alert->taker : T(canvas, MSG_SOS_STAFF);
        return (struct banner){.tone = TONE_GOOD,
                               .title = TF(canvas, MSG_ALARM_THERE, who),
                               .line = T(canvas, MSG_SOS_THERE_HINT)};
    }
    return (struct banner){
        .tone = TONE_GOOD,
        .title =
            has_name ? TF(canvas, MSG_CALL_COMING_BY, alert->taker) : T(canvas, MSG_CALL_COMING),
        .line = TF(canvas, MSG_SOS_COMING_HINT, text_clock(canvas->arena, alert->own->taken_at))};
}

/* Returns whether alarms cannot reach the hub. A kiosk whose hub runs an older release counts as
 * offline, but its alarms and their replies get through. */
static bool is_cut_off(const struct app *app)
{
    return app->link.state == LINK_OFFLINE && app->link.problem != SYNC_VERSION;
}

static enum msg find_unreached_hint(const struct app *app)
{
    const struct alert *alert = &app->model.alert;
    if (!alert->is_told) {
        return is_cut_off(app) ? MSG_SOS_NO_NETWORK : MSG_SOS_ONLY_HERE;
    }
    if (is_cut_off(app)) {
        return MSG_SOS_CUT_OFF;
    }
    switch (alert->reach.state) {
    case REACH_TRYING:
        return MSG_SOS_TRYING;
    case REACH_FAILED:
        return MSG_SOS_FAILED;
    default:
        return MSG_SOS_NO_ANSWER;
    }
}

static struct banner tell_state(const struct canvas *canvas)
{
    const struct app *app = canvas->app;
    const struct alert *alert = &app->model.alert;
    if (alert->own->closed_at != 0) {
        return (struct banner){.tone = TONE_BLUE,
                               .title = T(canvas, MSG_SOS_OVER),
                               .line = T(canvas, MSG_SOS_OVER_HINT)};
    }
    if (is_overdue(app, alert->own)) {
        return (struct banner){.tone = TONE_RED,
                               .title = T(canvas, MSG_FOLLOW_NOBODY_CAME),
                               .line =
                                   T(canvas, alert->has_taker_left ? MSG_FOLLOW_TAKER_LEFT_HINT
                                                                   : MSG_FOLLOW_NOBODY_CAME_HINT)};
    }
    /* This alarm was not raised during the current visit. Whoever reads the screen may be the
     * person who is still waiting, or a new visitor for whom nobody is coming. */
    if (is_taken(app, alert->own) && !alert->is_of_visitor) {
        return (struct banner){
            .tone = TONE_BLUE,
            .title =
                TF(canvas, MSG_CRISIS_EARLIER, text_clock(canvas->arena, alert->own->raised_at)),
            .line = TF(canvas, MSG_CRISIS_EARLIER_HINT, taken_message(canvas).title)};
    }
    if (is_taken(app, alert->own)) {
        return taken_message(canvas);
    }
    if (alert->reach.state == REACH_SENT) {
        return (struct banner){
            .tone = TONE_YELLOW,
            .title = TF(canvas, MSG_SOS_SENT, alert->reach.names[canvas->lang]),
            .line = T(canvas, is_cut_off(app) ? MSG_SOS_CUT_OFF : MSG_SOS_NO_ANSWER)};
    }
    if (alert->reach.state == REACH_POSTED) {
        return (struct banner){
            .tone = TONE_RED,
            .title = T(canvas, MSG_SOS_POSTED),
            .line = T(canvas, is_cut_off(app) ? MSG_SOS_CUT_OFF : MSG_SOS_POSTED_HINT)};
    }
    return (struct banner){.tone = TONE_RED,
                           .title = T(canvas, MSG_SOS_UNREACHED),
                           .line = T(canvas, find_unreached_hint(app))};
}

/* Returns the status banner for the alarm. For an open alarm, its last line normally says to call
 * the duty phone. At hours when nobody answers that phone, it gives the public emergency numbers
 * instead. */
struct banner sos_message(const struct canvas *canvas)
{
    struct banner banner = tell_state(canvas);
    if (canvas->app->model.alert.own->closed_at == 0 && desk_phone(canvas->app).is_unanswered) {
        const char *end = strrchr(banner.line, '\n');
        banner.line = arena_printf(
            canvas->arena, "%.*s%s", end != nullptr ? (int)(end + 1 - banner.line) : 0, banner.line,
            T(canvas, banner.tone == TONE_GOOD ? MSG_HOURS_SOS_NUMBERS : MSG_HOURS_SOS_CALL));
    }
    return banner;
}

/* ---- the screen ---- */

static bool is_mine(const struct app *app)
{
    return app->model.alert.is_of_visitor && app->model.alert.own->closed_at == 0;
}

static bool is_possible(const struct app *app)
{
    return app->setup.store != nullptr && !app->link.is_refused;
}

/* Returns whether the visitor may raise an alarm, which each visitor can do once. Pressing the
 * button joins an earlier alarm if no responder has accepted that one yet. */
static bool can_raise(const struct app *app)
{
    return app->setup.store != nullptr && !is_mine(app);
}

static bool is_asking(const struct app *app)
{
    return is_mine(app) && app_location(app)->arg == ASKS_TO_CANCEL;
}

/* Makes the banner for an evacuation. The instruction to leave comes before the state of the
 * visitor's alarm, because nobody should wait for staff in a burning room. */
static struct banner leave_message(const struct canvas *canvas)
{
    const struct app *app = canvas->app;
    const struct alarm *fire = app->model.evacuation, *own = app->model.alert.own;
    const char *news = canvas_text(canvas, (struct text){fire->what[LANG_ZH], fire->what[LANG_EN]});
    if (app->visit.sos.has_failed) {
        news = T(canvas, MSG_SOS_UNREACHED);
    } else if (own != nullptr && own->closed_at == 0 && !is_overdue(app, own)) {
        news = tell_state(canvas).title;
    }
    return (struct banner){.tone = TONE_RED,
                           .title = T(canvas, MSG_DANGER_LEAVE),
                           .line = TF(canvas, MSG_DANGER_LEAVE_HOW, news)};
}

static struct banner find_message(const struct canvas *canvas)
{
    const struct app *app = canvas->app;
    if (is_asking(app)) {
        return (struct banner){.tone = TONE_YELLOW,
                               .title = T(canvas, MSG_SOS_SURE),
                               .line = T(canvas, MSG_SOS_SURE_HINT)};
    }
    if (app->model.evacuation != nullptr) {
        return leave_message(canvas);
    }
    if (app->visit.sos.has_failed || !is_possible(app)) {
        return (struct banner){
            .tone = TONE_RED, .title = T(canvas, MSG_SOS_FIRST), .line = T(canvas, MSG_SOS_CANNOT)};
    }
    if (app->model.alert.own == nullptr && desk_phone(app).is_unanswered) {
        return (struct banner){.tone = TONE_RED,
                               .title = T(canvas, MSG_HOURS_SOS_NOBODY),
                               .line = T(canvas, MSG_HOURS_SOS_THEN)};
    }
    if (app->model.alert.own == nullptr) {
        return (struct banner){
            .tone = TONE_RED, .title = T(canvas, MSG_SOS_FIRST), .line = T(canvas, MSG_SOS_THEN)};
    }
    const struct alarm *own = app->model.alert.own;
    if (app->model.alert.has_withdrawn && own->taken_at == 0 && own->closed_at == 0) {
        return (struct banner){
            .tone = TONE_BLUE,
            .title = T(canvas, MSG_SOS_WITHDRAWN),
            .line = TF(canvas, MSG_SOS_WITHDRAWN_HINT, text_clock(canvas->arena, own->raised_at))};
    }
    return sos_message(canvas);
}

/* Makes the buttons with which a visitor cancels their own alarm. That takes two taps in different
 * places, and neither is where the alarm was raised, because a frightened visitor keeps tapping
 * there. */
static int find_cancel_buttons(const struct canvas *canvas, struct button out[2])
{
    if (!is_asking(canvas->app)) {
        out[0] = (struct button){.tap = {.id = "sos.off", .action = {.kind = ACT_ASK_CANCEL}},
                                 .label = T(canvas, MSG_SOS_MISTAKE),
                                 .size = BUTTON_INLINE};
        return is_mine(canvas->app) ? 1 : 0;
    }
    out[0] = (struct button){.tap = {.id = "sos.keep", .action = {.kind = ACT_KEEP}},
                             .label = T(canvas, MSG_SOS_KEEP),
                             .kind = BUTTON_FILLED,
                             .size = BUTTON_INLINE};
    out[1] = (struct button){.tap = {.id = "sos.cancel", .action = {.kind = ACT_CALL_OFF}},
                             .label = T(canvas, MSG_SOS_CANCEL),
                             .size = BUTTON_INLINE};
    return 2;
}

static void view(const struct app *app, struct canvas *canvas)
{
    /* The panel may use the full height, because only its buttons are touched and they are at its
     * foot. */
    canvas->is_tall = true;
    struct box rest = chrome_begin(canvas);
    struct button call = {.tap = {.id = "sos.call",
                                  .action = {.kind = ACT_SOS},
                                  .state = app->visit.sos.sending != 0 ? TAP_BUSY : TAP_NORMAL},
                          .label = T(canvas, MSG_SOS_CALL),
                          .icon = "bell",
                          .kind = BUTTON_ALARM};
    struct button cancel[2];
    chrome_bottom(canvas, &rest, &call, can_raise(app) ? 1 : 0);
    sos_panel_put(canvas, box_inset(rest, app->style.margin_px, app->style.gap_px),
                  &(struct sos_panel){.message = find_message(canvas),
                                      .note = sos_say_by_text(canvas),
                                      .buttons = cancel,
                                      .buttons_len = find_cancel_buttons(canvas, cancel)});
}

static void submit(struct app *app, enum op_kind kind, struct effects *effects)
{
    struct intent *intent = &app->lasting.sos;
    if (app->visit.sos.sending != 0) {
        return;
    }
    memset(intent, 0, sizeof *intent);
    intent->id = app->visit.sos.sending = app_number(app);
    intent->kind = kind;
    intent->is_whole = true;
    if (kind == OP_SOS_OFF) {
        snprintf(intent->whole.body, sizeof intent->whole.body, "{\"op\":\"%s\"}",
                 app->visit.sos.id);
    } else {
        (void)str_copy(intent->whole.body, sizeof intent->whole.body,
                       press_make_body(app->setup.store));
    }
    app_submit(app, intent, effects);
}

void sos_raise(struct app *app, struct effects *effects)
{
    app_go(app, SCREEN_SOS, "");
    if (can_raise(app)) {
        submit(app, OP_SOS, effects);
    }
}

static bool act(struct app *app, const struct action *action, struct effects *effects)
{
    switch ((enum action_kind)action->kind) {
    case ACT_SOS:
        app_location_mutable(app)->arg = SHOWS_STATE;
        submit(app, OP_SOS, effects);
        return true;
    case ACT_ASK_CANCEL:
        app_location_mutable(app)->arg = ASKS_TO_CANCEL;
        return true;
    case ACT_KEEP:
        app_location_mutable(app)->arg = SHOWS_STATE;
        return true;
    case ACT_CALL_OFF:
        submit(app, OP_SOS_OFF, effects);
        return true;
    default:
        return false;
    }
}

static void follow(struct app *app, [[maybe_unused]] struct effects *effects)
{
    if (is_asking(app) && !app->is_speaking &&
        app->setup.at_ms - app->visit.idle.since_ms >= QUESTION_MS) {
        app_location_mutable(app)->arg = SHOWS_STATE;
        app->is_stale = true;
    }
}

static bool stands_for(const struct app *app, const char *page)
{
    const struct emergency *emergency =
        catalogue_find_emergency(app->setup.catalogue, app->setup.station);
    return emergency != nullptr && page[0] != '\0' && str_equal(emergency->page, page);
}

/* The emergency screen takes newly published content at once, because the duty phone may have
 * changed. */
const struct screen screen_sos = {.name = "sos",
                                  .takes_content = true,
                                  .stands_for = stands_for,
                                  .view = view,
                                  .act = act,
                                  .follow = follow};

/* ---- after each event ---- */

static void take_answer(struct app *app, const struct intent_answer *answer)
{
    struct sos *sos = &app->visit.sos;
    if (sos->sending == answer->id) {
        sos->sending = 0;
        sos->has_failed = answer->kind == OP_SOS &&
                          (answer->status != OK || answer->verdict.code != VERDICT_ACCEPTED);
        if (answer->kind == OP_SOS && !sos->has_failed) {
            hex_encode(answer->op.bytes, sizeof answer->op.bytes, sos->id);
        }
    }
    app_load(app);
}

/* Announces that help is no longer coming, if the kiosk has earlier said aloud that it is. */
static void take_back_promise(struct app *app, struct effects *effects)
{
    if (app->lasting.coming_said == 0 || app->is_speaking ||
        app_location(app)->screen == SCREEN_NOTE || listen_is_recording(app)) {
        return;
    }
    app->lasting.coming_said = 0;
    if (!(speak_is_on(app) && app_location(app)->screen == SCREEN_SOS) &&
        !clerk_is_in(&app->visit.staff.clerk)) {
        struct arena arena = {};
        speak_passing(
            app,
            desk_phone(app).is_unanswered
                ? text_get(app->visit.lang, MSG_HOURS_SOS_NOT_COMING)
                : text_fmt(&arena, app->visit.lang, MSG_SOS_NOT_COMING, desk_phone(app).number),
            app->visit.lang, effects);
        arena_fini(&arena);
    }
}

/* Says aloud, once, who is coming. A person who sits or lies beside the kiosk cannot read the
 * screen. */
static void say_who_comes(struct app *app, struct effects *effects)
{
    const struct alarm *own = app->model.alert.own;
    if (own == nullptr || own->closed_at != 0 || own->arrived_at != 0) {
        app->lasting.coming_said = 0;
        return;
    }
    if (!is_taken(app, own) || is_overdue(app, own)) {
        take_back_promise(app, effects);
        return;
    }
    uint64_t which = hash_text(hash_text(HASH_BEGIN, own->id), own->taken_by);
    enum screen_id screen = app_location(app)->screen;
    if (which == app->lasting.coming_said || app->is_speaking || screen == SCREEN_NOTE ||
        listen_is_recording(app)) {
        return;
    }
    app->lasting.coming_said = which;
    /* Skip the announcement if speech is on and the emergency screen is shown, because the visitor
     * then hears it as the page's new title. */
    if (!(speak_is_on(app) && screen == SCREEN_SOS) && !clerk_is_in(&app->visit.staff.clerk)) {
        struct arena arena = {};
        struct canvas canvas = {.app = app, .arena = &arena, .lang = app->visit.lang};
        speak_passing(app, taken_message(&canvas).title, canvas.lang, effects);
        arena_fini(&arena);
    }
}

void sos_follow(struct app *app, const struct event *event, struct effects *effects)
{
    if (event->kind == EVENT_SUBMITTED && event->answer->id == app->lasting.sos.id) {
        take_answer(app, event->answer);
    }
    say_who_comes(app, effects);
}
