#include "kiosk/app/use.h"

#include "kiosk/app/alert.h"
#include "kiosk/app/visit.h"

enum remote_use app_find_use(const struct app *app, int64_t quiet_ms, int64_t now_ms)
{
    if (clerk_is_in(&app->visit.staff.clerk)) {
        return REMOTE_USE_STAFF;
    }
    /* An alarm counts as use, because the screen may name the home in which somebody needs help. */
    if (app->model.alert.ringing != nullptr || alert_is_waited_for(app)) {
        return REMOTE_USE_ALARM;
    }
    return visit_is_on(app) || now_ms < quiet_ms ? REMOTE_USE_VISIT : REMOTE_USE_NONE;
}
