/* 活动取消: a session of the next days is called off with a ready sentence, or takes place after
 * all. */
#include "kiosk/app/missing.h"
#include "kiosk/screens/staff/work.h"

#include "base/str.h"
#include "core/i18n/msg/bookings.h"
#include "core/i18n/msg/staff.h"
#include "core/i18n/msg/timetable.h"
#include "core/i18n/phrase.h"

enum { WHYS = MSG_STAFF_OFF_WHY_5 - MSG_STAFF_OFF_WHY_1 + 1 };

bool work_may_call_off(const struct app *app)
{
    static const struct right_matter own_station = {.is_of_station = true};
    const struct member *member = &app->visit.staff.clerk.member;
    return member_may(member->role, RIGHT_CALL_OFF, &own_station) && member_may_publish(member);
}

/* NULL: the list is shown. */
static const struct clerk_session *chosen(const struct app *app)
{
    const struct clerk *clerk = &app->visit.staff.clerk;
    for (int i = 0; i < clerk->sessions_n; i++) {
        if (str_equal(clerk->sessions[i].id, app_location(app)->ref)) {
            return &clerk->sessions[i];
        }
    }
    return NULL;
}

static const char *name_of(const struct canvas *canvas, const struct clerk_session *session)
{
    return text_in((struct text){session->zh, session->en}, canvas->lang);
}

static const char *moment_of(const struct canvas *canvas, const struct clerk_session *session)
{
    return text_moment(canvas->arena, canvas->lang, session->starts_at, canvas->app->setup.now);
}

static const char *why_of(const struct canvas *canvas, const struct clerk_session *session)
{
    return text_in((struct text){session->why_zh, session->why_en}, canvas->lang);
}

/* ---- which one ---- */

static const char *seats_of(const struct canvas *canvas, const struct clerk_session *session)
{
    return session->seats == 0
               ? T(canvas, MSG_STAFF_OFF_NOBODY)
               : TF(canvas, session->is_partial ? MSG_STAFF_OFF_SEATS_HERE : MSG_STAFF_OFF_SEATS,
                    TN(canvas, session->seats));
}

static void put_list(const struct canvas *canvas, struct column *column)
{
    const struct clerk *clerk = &canvas->app->visit.staff.clerk;
    struct row *rows = arena_array(canvas->arena, CLERK_SESSIONS_MAX, sizeof *rows);
    if (!work_may_call_off(canvas->app)) {
        column_title(column, T(canvas, MSG_STAFF_OFF), NULL);
        column_banner(column,
                      &(struct banner){TONE_BLUE, "info", T(canvas, MSG_STAFF_OFF_WHO), NULL});
        return;
    }
    column_title(column, T(canvas, MSG_STAFF_OFF), T(canvas, MSG_STAFF_OFF_HINT));
    work_put_news(canvas, column);
    column_content(column);
    for (int i = 0; i < clerk->sessions_n; i++) {
        const struct clerk_session *session = &clerk->sessions[i];
        rows[i] = (struct row){.tap = {.id = arena_printf(canvas->arena, "off.%s", session->id),
                                       .action = {ACT_GO, SCREEN_SESSION_OFF, session->id}},
                               .title = name_of(canvas, session),
                               .line = moment_of(canvas, session),
                               .line2 = seats_of(canvas, session),
                               .end = ROW_CHEVRON};
        if (session->is_withdrawn) {
            rows[i].tag = (struct tag){.label = T(canvas, MSG_SESSION_WITHDRAWN), .tone = TONE_RED};
        }
    }
    if (clerk->sessions_n > 0) {
        more_put_previous(canvas, column, clerk->page);
        column_rows(column, rows, (size_t)clerk->sessions_n);
        more_put_next(canvas, column, clerk->page);
    } else {
        bool is_asking = clerk->asked != CLERK_ASKED_NOTHING;
        column_banner(column,
                      &(struct banner){TONE_BLUE, is_asking ? "search" : "info",
                                       T(canvas, is_asking ? MSG_STAFF_ASKING : MSG_STAFF_OFF_NONE),
                                       NULL});
    }
}

/* ---- the one ---- */

/* What it will do, before it is done. */
static void put_effect(const struct canvas *canvas, struct column *column,
                       const struct clerk_session *session)
{
    const char *seats = TN(canvas, session->seats);
    const char *title = session->seats == 0 ? T(canvas, MSG_STAFF_OFF_NOBODY)
                        : session->is_partial
                            ? TF(canvas, MSG_STAFF_OFF_EFFECT_HERE, seats)
                            : TF(canvas, MSG_STAFF_OFF_EFFECT, seats, TN(canvas, session->phoned));
    column_banner(
        column, &(struct banner){TONE_BLUE, "users", title,
                                 session->seats > 0 ? T(canvas, MSG_STAFF_OFF_EFFECT_HINT) : NULL});
}

static void put_whys(const struct canvas *canvas, struct column *column)
{
    struct choice *choices = arena_array(canvas->arena, WHYS, sizeof *choices);
    for (int i = 0; i < WHYS; i++) {
        choices[i] = (struct choice){
            .tap = {.id = arena_printf(canvas->arena, "words.%d", i + 1),
                    .action = {ACT_WORDS, i + 1, NULL},
                    .state = canvas->app->visit.staff.words == i + 1 ? TAP_CHOSEN : TAP_NORMAL},
            .kind = CHOICE_RADIO,
            .label = T(canvas, (enum msg)(MSG_STAFF_OFF_WHY_1 + i))};
    }
    column_question(column, T(canvas, MSG_STAFF_OFF_WHY), choices, WHYS, 1);
}

/* Those who have to hear of it are a touch away. */
static void put_tell(const struct canvas *canvas, struct column *column)
{
    struct row *row = arena_alloc(canvas->arena, sizeof *row);
    *row = (struct row){.tap = {.id = "staff.tell", .action = {ACT_GO, SCREEN_TELL, ""}},
                        .icon = "phone",
                        .title = T(canvas, MSG_STAFF_TELL),
                        .end = ROW_CHEVRON};
    column_rows(column, row, 1);
}

/* Residents may have booked the session's room since it was called off. */
static void put_displaced(const struct canvas *canvas, struct column *column,
                          const struct clerk_session *session)
{
    if (session->displaced > 0 || (session->needs_room && session->is_partial)) {
        const char *title = session->displaced > 0
                                ? TF(canvas, MSG_SESSIONS_ON_BOOKED, TN(canvas, session->displaced))
                                : T(canvas, MSG_SESSIONS_ON_UNKNOWN);
        column_banner(
            column, &(struct banner){TONE_RED, "alert", title, T(canvas, MSG_SESSIONS_ON_CANCELS)});
    }
}

/* It is not the main button, because that one has just called the session off. */
static void put_undo(const struct canvas *canvas, struct column *column)
{
    struct button undo = {
        .tap = {.id = "off.undo",
                .action = {ACT_MOVE, OP_SESSION_ON, NULL},
                .state = canvas->app->visit.staff.is_moving ? TAP_BUSY : TAP_NORMAL},
        .label = T(canvas, MSG_STAFF_OFF_UNDO),
        .icon = "undo"};
    column_space(column);
    column_put(column, widget_button, &undo);
}

static void put_one(const struct canvas *canvas, struct column *column,
                    const struct clerk_session *session)
{
    column_title(column, name_of(canvas, session), moment_of(canvas, session));
    work_put_news(canvas, column);
    if (session->is_withdrawn) {
        column_banner(column, &(struct banner){TONE_YELLOW, "alert", T(canvas, MSG_STAFF_OFF_IS),
                                               why_of(canvas, session)});
        put_displaced(canvas, column, session);
        put_tell(canvas, column);
        if (session->is_off) {
            put_undo(canvas, column);
        }
    } else {
        put_effect(canvas, column, session);
        put_whys(canvas, column);
    }
}

static void body(const struct canvas *canvas, struct column *column)
{
    const struct clerk_session *session = chosen(canvas->app);
    if (session) {
        put_one(canvas, column, session);
    } else {
        put_list(canvas, column);
    }
}

static void view(const struct app *app, struct canvas *canvas)
{
    const struct staff_state *staff = &app->visit.staff;
    const struct clerk_session *session = chosen(app);
    enum tap_state ready = staff->is_moving ? TAP_BUSY : TAP_NORMAL;
    struct button go = {.tap = {.id = "submit",
                                .action = {.kind = ACT_SUBMIT},
                                .state = staff->words > 0 ? ready : TAP_DISABLED,
                                .is_submit = true},
                        .label = T(canvas, MSG_STAFF_OFF_DO),
                        .icon = "close",
                        .kind = BUTTON_FILLED};
    go.tap = missing_lead(go.tap, "words");
    bool is_on = session && !session->is_off && !session->is_withdrawn;
    struct box rest = chrome_begin(canvas);
    chrome_column_submit(canvas, rest, "list.sessions", T(canvas, MSG_STAFF_OFF), body, &go,
                         is_on ? 1 : 0);
}

static bool act(struct app *app, const struct action *action, struct effects *effects)
{
    struct staff_state *staff = &app->visit.staff;
    const struct clerk_session *session = chosen(app);
    switch ((enum action_kind)action->kind) {
    case ACT_GO:
        staff->has_moved = false;
        staff->words = 0;
        app_go(app, (enum screen_id)action->arg, action->ref);
        staff_follow(app, effects);
        return true;
    case ACT_SHOW:
        app->visit.staff.clerk.page.index = action->arg;
        app_location_mutable(app)->page = 0;
        staff_follow(app, effects);
        return true;
    case ACT_WORDS:
        staff->words = (int)action->arg;
        staff->has_moved = false;
        return true;
    case ACT_SUBMIT:
        if (session && staff->words > 0 && staff->words <= WHYS) {
            enum msg why = (enum msg)(MSG_STAFF_OFF_WHY_1 + staff->words - 1);
            staff_call_off(app, session->id,
                           (struct text){phrase_get(LANG_ZH, why), phrase_get(LANG_EN, why)},
                           effects);
            staff->words = 0;
        }
        return true;
    case ACT_MOVE:
        if (session) {
            staff_call_off(app, session->id, (struct text){"", ""}, effects);
        }
        return true;
    default:
        return false;
    }
}

const struct screen screen_session_off = {.name = "session_off", .view = view, .act = act};
