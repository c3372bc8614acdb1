#include "kiosk/screens/booking/no_slip.h"

#include "base/str.h"
#include "features/help_calls/rules.h"

bool no_slip_is_in_time(const struct app *app, const char *session)
{
    struct session_plan plan;
    return catalogue_find_session(app->setup.catalogue, session, &plan) && !plan.is_withdrawn &&
           plan.series->bookable.capacity > 0 && !plan.series->is_room &&
           booking_check_in_opens(plan.starts_at) <= app->setup.now &&
           app->setup.now < plan.ends_at;
}

bool no_slip_make_button(const struct canvas *canvas, struct button *out)
{
    if (!call_is_offered(canvas->app) || clerk_is_in(&canvas->app->visit.staff.clerk)) {
        return false;
    }
    *out = (struct button){.tap = {.id = "arrive.call", .action = {ACT_CALL, 0, CALL_TO_CHECK_IN}},
                           .label = T(canvas, MSG_ARRIVE_CALL),
                           .icon = "bell",
                           .kind = BUTTON_FILLED};
    return true;
}

/* She has a booking already, so the form that she began on the way is not kept. */
bool no_slip_act(struct app *app, const struct action *action, struct effects *effects)
{
    if (action->kind != ACT_CALL || action->ref == NULL ||
        !str_equal(action->ref, CALL_TO_CHECK_IN)) {
        return false;
    }
    app_home(app);
    app_go(app, SCREEN_CALL, "");
    app->visit.call.focus[0] = '\0';
    call_desk(app, CALL_TO_CHECK_IN, effects);
    return true;
}
