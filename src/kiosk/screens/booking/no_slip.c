#include "kiosk/screens/booking/no_slip.h"

#include "base/str.h"
#include "base/wipe.h"
#include "core/i18n/msg/bookings.h"
#include "core/i18n/msg/forms.h"
#include "core/i18n/msg/hall.h"
#include "core/i18n/msg/tickets.h"
#include "features/help_calls/rules.h"
#include "kiosk/layout/writing.h"
#include "kiosk/layout/written.h"
#include "kiosk/screens/forms/flow.h"

bool no_slip_is_in_time(const struct app *app, const char *session)
{
    struct session_plan plan;
    return catalogue_find_session(app->setup.catalogue, session, &plan) && !plan.is_withdrawn &&
           plan.series->bookable.capacity > 0 && !plan.series->is_room &&
           booking_check_in_opens(plan.starts_at) <= app->setup.now &&
           app->setup.now < plan.ends_at;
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

/* Handles the button that calls staff for a visitor without a printed slip, and returns false for
 * other actions. The visitor is first asked for a phone number, unless one was just typed, or the
 * kiosk is offline or the desk is empty. */
bool no_slip_act(struct app *app, const struct action *action, struct effects *effects)
{
    if (action->kind != ACT_CALL || action->ref == nullptr ||
        !(str_equal(action->ref, CALL_TO_CHECK_IN) || str_equal(action->ref, CALL_TO_LOOK_UP))) {
        return false;
    }
    const char *typed =
        app->visit.draft.kind == DRAFT_BOOKING ? app->visit.draft.contact.phone : "";
    if (app->link.state != LINK_ONLINE || written_find_desk(app) == DESK_EMPTY) {
        call_without_slip(app, action->ref, "", effects);
    } else if (draft_phone_is_whole(typed)) {
        call_without_slip(app, action->ref, typed, effects);
    } else {
        app_go(app, SCREEN_TICKET_PHONE, action->ref);
    }
    return true;
}

/* ---- the screen that asks for the phone number; its `ref` says why staff are called ---- */

/* Draws the title and the phone field, and returns their height. */
static int put_field(const struct canvas *canvas, struct box box)
{
    const char *phone = canvas->app->visit.lookup.phone;
    int top = box.y;
    chrome_title(canvas, &box, T(canvas, MSG_TICKETS_YOUR_PHONE),
                 T(canvas, MSG_TICKETS_YOUR_PHONE_HINT));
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

/* Returns whether the typed phone number is complete or empty. Empty is allowed, because the
 * visitor may have booked without giving a number. */
static bool can_send(const char *phone)
{
    return phone[0] == '\0' || draft_phone_is_whole(phone);
}

static void view_keypad(const struct app *app, struct canvas *canvas)
{
    const char *phone = app->visit.lookup.phone;
    int left = (int)phone_lacks(phone);
    canvas->has_keys = true;
    struct box rest = chrome_begin(canvas);
    struct button go = {.tap = {.id = "tickets.go",
                                .action = {.kind = ACT_LOOK_UP},
                                .state = can_send(phone) ? TAP_NORMAL : TAP_DISABLED},
                        .label = phone[0] == '\0' ? T(canvas, MSG_TICKETS_NO_PHONE)
                                 : left > 0 ? TF(canvas, MSG_TICKETS_DIGITS_LEFT, TN(canvas, left))
                                            : T(canvas, MSG_CALL_AGAIN),
                        .icon = "bell",
                        .kind = phone[0] == '\0' ? BUTTON_OUTLINE : BUTTON_FILLED};
    chrome_bottom(canvas, &rest, &go, 1);
    struct box box = box_inset(rest, app->style.margin_px, app->style.gap_px);
    struct canvas measuring = *canvas;
    measuring.ui = widget_dry(&canvas->ui);
    struct box pad = chrome_pad(canvas, &box, put_field(&measuring, box), 0);
    put_field(canvas, box);
    struct keys keys = phone_keys(canvas, phone);
    input_digit_pad(&canvas->ui, pad, &keys);
}

static void take_key(struct app *app, uint32_t code, struct effects *effects)
{
    char *phone = app->visit.lookup.phone;
    char purpose[SCREEN_WORD_SIZE];
    if (code != EVENT_KEY_ENTER) {
        phone_type(phone, code);
    } else if (can_send(phone) && str_copy(purpose, sizeof purpose, app_location(app)->ref)) {
        call_without_slip(app, purpose, phone, effects);
        wipe_memory(phone, sizeof app->visit.lookup.phone);
    }
}

static bool act_keypad(struct app *app, const struct action *action, struct effects *effects)
{
    if (action->kind != ACT_KEY && action->kind != ACT_LOOK_UP) {
        return false;
    }
    take_key(app, action->kind == ACT_KEY ? (uint32_t)action->arg : EVENT_KEY_ENTER, effects);
    return true;
}

const struct screen screen_ticket_phone = {.name = "ticket_phone",
                                           .is_entering = true,
                                           .digits_max = DRAFT_PHONE_DIGITS,
                                           .view = view_keypad,
                                           .act = act_keypad,
                                           .key = take_key};
