#include "kiosk/screens/booking/no_slip.h"

#include <string.h>

#include "base/scope.h"
#include "base/str.h"
#include "base/wipe.h"
#include "core/i18n/msg/arrival.h"
#include "core/i18n/msg/bookings.h"
#include "core/i18n/msg/forms.h"
#include "core/i18n/msg/hall.h"
#include "core/i18n/msg/tickets.h"
#include "features/booking/arrival.h"
#include "features/help_calls/rules.h"
#include "kiosk/layout/writing.h"
#include "kiosk/layout/written.h"
#include "kiosk/screens/booking/own_arrival.h"
#include "kiosk/screens/forms/flow.h"

/* The `arg` of ACT_ARRIVED when the phone number is to be taken from the visitor's booking form. */
constexpr int FROM_FORM = 1;

bool no_slip_is_in_time(const struct app *app, const char *session)
{
    struct session_plan plan;
    return catalogue_find_session(app->setup.catalogue, session, &plan) && !plan.series->is_room &&
           arrival_is_open(&plan, app->setup.now);
}

bool no_slip_came_to_check_in(const struct app *app)
{
    const struct trail *trail = &app->visit.trail;
    for (const struct location *at = trail->locations; at < trail->locations + trail->n; at++) {
        struct session_ref ref;
        if ((at->screen == SCREEN_TICKETS || at->screen == SCREEN_TICKET_PHONE) &&
            (session_id_parse(at->ref, &ref) || str_equal(at->ref, CALL_TO_CHECK_IN))) {
            return true;
        }
    }
    return false;
}

bool no_slip_can_call(const struct app *app)
{
    return call_is_offered(app) && !clerk_is_in(&app->visit.staff.clerk);
}

bool no_slip_make_button(const struct canvas *canvas, struct button *out)
{
    if (!no_slip_can_call(canvas->app)) {
        return false;
    }
    *out = (struct button){.tap = {.id = "arrive.call", .action = {ACT_CALL, 0, CALL_TO_CHECK_IN}},
                           .label = T(canvas, MSG_ARRIVE_CALL),
                           .icon = "bell",
                           .kind = BUTTON_FILLED};
    return true;
}

bool no_slip_make_check_in(const struct canvas *canvas, const char *session, struct button *out)
{
    if (!own_arrival_is_offered(canvas->app, session)) {
        return no_slip_make_button(canvas, out);
    }
    *out =
        (struct button){.tap = {.id = "arrive.mine", .action = {ACT_ARRIVED, FROM_FORM, session}},
                        .label = T(canvas, MSG_ARRIVAL_MINE),
                        .icon = "check",
                        .kind = BUTTON_FILLED};
    return true;
}

const char *no_slip_say_how(const struct canvas *canvas, const char *session)
{
    return T(canvas,
             own_arrival_is_offered(canvas->app, session) ? MSG_ARRIVAL_MINE_LINE : MSG_ARRIVE_HOW);
}

/* Returns the phone number that the visitor has just typed, or "". */
static const char *find_typed(const struct app *app)
{
    if (app_location(app)->screen == SCREEN_TICKET_PHONE) {
        return app->visit.lookup.phone;
    }
    return app->visit.draft.kind == DRAFT_BOOKING ? app->visit.draft.contact.phone : "";
}

/* Calls staff for a visitor without a slip. The visitor is first asked for a phone number, unless
 * one was just typed, the kiosk is offline or no staff are at the desk. */
static void call_staff(struct app *app, const char *purpose, struct effects *effects)
{
    char *phone = app->visit.lookup.phone;
    if (app->link.state != LINK_ONLINE || written_find_desk(app) == DESK_EMPTY) {
        call_without_slip(app, purpose, "", effects);
    } else if (draft_phone_is_whole(find_typed(app))) {
        call_without_slip(app, purpose, find_typed(app), effects);
    } else {
        app_go(app, SCREEN_TICKET_PHONE, purpose);
    }
    wipe_memory(phone, sizeof app->visit.lookup.phone);
}

static void begin_check_in(struct app *app, const struct action *action, struct effects *effects)
{
    char session[CONTENT_ID_SIZE], typed[PHONE_SIZE] = "";
    SCOPED_WIPE(typed);
    (void)str_copy(session, sizeof session, action->ref);
    if (action->arg == FROM_FORM) {
        (void)str_copy(typed, sizeof typed, find_typed(app));
        app_home(app); /* The visitor already has a booking, so the booking form is discarded. */
    }
    app_go(app, SCREEN_TICKET_PHONE, session);
    memcpy(app->visit.lookup.phone, typed, sizeof typed);
    if (draft_phone_is_whole(typed)) {
        own_arrival_send(app, 0, effects);
    }
}

bool no_slip_act(struct app *app, const struct action *action, struct effects *effects)
{
    struct session_ref ref;
    if (action->ref == nullptr) {
        return false;
    }
    if (action->kind == ACT_ARRIVED && session_id_parse(action->ref, &ref)) {
        begin_check_in(app, action, effects);
        return true;
    }
    if (action->kind == ACT_CALL &&
        (str_equal(action->ref, CALL_TO_CHECK_IN) || str_equal(action->ref, CALL_TO_LOOK_UP))) {
        call_staff(app, action->ref, effects);
        return true;
    }
    return false;
}

/* ---- the screen that asks for the phone number ---- */

/* Returns whether the visitor is checking in by phone number. The screen's `ref` is then a
 * session's id, and otherwise the reason why staff are called. */
static bool is_own_check_in(const struct app *app)
{
    struct session_ref ref;
    return session_id_parse(app_location(app)->ref, &ref);
}

/* Draws the title and the phone field, and returns their height. */
static int put_field(const struct canvas *canvas, struct box box)
{
    const char *phone = canvas->app->visit.lookup.phone;
    int top = box.y;
    chrome_title(canvas, &box, T(canvas, MSG_TICKETS_YOUR_PHONE),
                 T(canvas, is_own_check_in(canvas->app) ? MSG_ARRIVAL_PHONE_HINT
                                                        : MSG_TICKETS_YOUR_PHONE_HINT));
    struct input input = {.tap = {.id = "field.phone", .action = {ACT_FOCUS, 0, "phone"}},
                          .name = T(canvas, MSG_CONTACT_PHONE),
                          .text = text_phone(canvas->arena, phone),
                          .hint = T(canvas, MSG_CONTACT_PHONE_EMPTY),
                          .is_bold = true,
                          .focus = FIELD_CURSOR,
                          .error =
                              phone_is_wrong(phone) ? T(canvas, MSG_CONTACT_PHONE_BAD) : nullptr};
    box.h = 0;
    return box.y + input_field(&canvas->ui, box, &input) + canvas->app->style.gap_px - top;
}

/* Returns whether the visitor may go on. Calling staff needs no phone number, because the visitor
 * may have booked without giving one. */
static bool can_send(const struct app *app)
{
    const char *phone = app->visit.lookup.phone;
    return draft_phone_is_whole(phone) || (phone[0] == '\0' && !is_own_check_in(app));
}

static struct button make_go(const struct canvas *canvas)
{
    const struct app *app = canvas->app;
    const char *phone = app->visit.lookup.phone;
    const bool is_own = is_own_check_in(app);
    const int left = (int)phone_lacks(phone);
    struct button go = {.tap = {.id = "tickets.go",
                                .action = {.kind = ACT_LOOK_UP},
                                .state = can_send(app) ? TAP_NORMAL : TAP_DISABLED},
                        .label = T(canvas, is_own ? MSG_ARRIVE_TITLE : MSG_CALL_AGAIN),
                        .icon = is_own ? "check" : "bell",
                        .kind = BUTTON_FILLED};
    if (phone[0] == '\0' && !is_own) {
        go.label = T(canvas, MSG_TICKETS_NO_PHONE);
        go.kind = BUTTON_OUTLINE;
    } else if (phone[0] != '\0' && left > 0) {
        go.label = TF(canvas, MSG_TICKETS_DIGITS_LEFT, TN(canvas, left));
    }
    return go;
}

static void view_keypad(const struct app *app, struct canvas *canvas)
{
    const char *phone = app->visit.lookup.phone;
    canvas->has_keys = true;
    struct box rest = chrome_begin(canvas);
    struct button go = make_go(canvas);
    chrome_bottom(canvas, &rest, &go, 1);
    struct box box = box_inset(rest, app->style.margin_px, app->style.gap_px);
    struct canvas measuring = *canvas;
    measuring.ui = widget_dry(&canvas->ui);
    struct box pad = chrome_pad(canvas, &box, put_field(&measuring, box), 0);
    put_field(canvas, box);
    struct keys keys = phone_keys(canvas, phone);
    input_digit_pad(&canvas->ui, pad, &keys);
}

static void view(const struct app *app, struct canvas *canvas)
{
    struct button call;
    if (!own_arrival_is_sent(app)) {
        view_keypad(app, canvas);
        return;
    }
    bool can_call = written_find_desk(app) != DESK_EMPTY && no_slip_make_button(canvas, &call);
    own_arrival_view(canvas, can_call ? &call : nullptr);
}

static void take_key(struct app *app, uint32_t code, struct effects *effects)
{
    char *phone = app->visit.lookup.phone;
    char purpose[SCREEN_WORD_SIZE];
    if (own_arrival_is_sent(app)) {
        return;
    }
    if (code != EVENT_KEY_ENTER) {
        phone_type(phone, code);
    } else if (can_send(app) && is_own_check_in(app)) {
        own_arrival_send(app, 0, effects);
    } else if (can_send(app) && str_copy(purpose, sizeof purpose, app_location(app)->ref)) {
        call_without_slip(app, purpose, phone, effects);
        wipe_memory(phone, sizeof app->visit.lookup.phone);
    }
}

static bool act(struct app *app, const struct action *action, struct effects *effects)
{
    if (own_arrival_is_sent(app)) {
        return own_arrival_act(app, action, effects) || no_slip_act(app, action, effects);
    }
    if (action->kind != ACT_KEY && action->kind != ACT_LOOK_UP) {
        return false;
    }
    take_key(app, action->kind == ACT_KEY ? (uint32_t)action->arg : EVENT_KEY_ENTER, effects);
    return true;
}

const struct screen screen_ticket_phone = {.name = "ticket_phone",
                                           .is_entering = true,
                                           .digits_max = DRAFT_PHONE_DIGITS,
                                           .view = view,
                                           .act = act,
                                           .key = take_key,
                                           .follow = own_arrival_follow};
