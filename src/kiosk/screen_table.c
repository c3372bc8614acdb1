#include "kiosk/app/missing.h"
#include "kiosk/screens/screens.h"

#include "kiosk/layout/chrome.h"
#include "kiosk/layout/form_help.h"
#include "kiosk/screens/booking/sessions.h"
#include "kiosk/screens/emergency/alarm.h"
#include "kiosk/screens/maintenance/trial.h"
#include "kiosk/screens/marks.h"
#include "kiosk/screens/pages/editing.h"
#include "kiosk/screens/staff/sheet.h"
#include "lib/ui/text_cache.h"

#define SCREEN_EXTERN(id, name) extern const struct screen screen_##name;
SCREEN_LIST(SCREEN_EXTERN)
#define SCREEN_ROW(id, name) [SCREEN_##id] = &screen_##name,
static const struct screen *const all[SCREEN_COUNT] = {SCREEN_LIST(SCREEN_ROW)};

static void view_frame(const struct app *app, struct draw_list *list)
{
    struct canvas canvas = {
        .app = app,
        .arena = list->arena,
        .lang = app->visit.lang,
    };
    if (app->visit.touch.is_down) {
        canvas.press.id = app->visit.touch.id;
        canvas.press.action = app->visit.touch.action;
        canvas.press.action.ref = app->visit.touch.action.ref ? app->visit.touch.ref : NULL;
    }
    canvas.ui = (struct ui){
        .list = list,
        .arena = list->arena,
        .style = &app->style,
        .measure = app->setup.measure,
        .pressed = app->visit.touch.is_down ? &canvas.press : NULL,
        .focused_id = NULL,
        .texts = text_cache_create(list->arena),
    };
    app_screen(app)->view(app, &canvas);
    missing_mark(app, list);
    dialog_scan(app, &canvas);
    if (app->visit.idle.state == IDLE_WARNING) {
        dialog_idle(app, &canvas);
    }
    marks_view(&canvas);
}

static void follow(struct app *app, const struct event *event, struct effects *effects)
{
    limit_follow(app, effects);
    form_help_follow(app);
    alert_follow(app, event, effects);
    queue_follow(app, effects);
    machine_follow(app, event, effects);
    sheet_follow(app, event, effects);
    editing_follow(app, event, effects);
}

const struct screens all_screens = {.all = all,
                                    .view = view_frame,
                                    .finish = glance_fade,
                                    .follow = follow,
                                    .destroy = editing_close};
