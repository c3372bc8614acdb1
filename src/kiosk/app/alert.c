#include "kiosk/app/alert.h"

#include "base/str.h"
#include "features/emergency/alarm_names.h"
#include "features/emergency/press.h"
#include "features/sensors/evacuation.h"
#include "service/sync/client.h"

/* Returns whether the kiosk should still show the alarm. One that staff accepted and forgot to
 * close must not say for days that they are on their way. Once they have arrived it is hidden, so
 * that the next visitor does not mistake it for a response to their own call for help. */
static bool is_current(const struct alarm *alarm, instant now)
{
    return alarm->taken_at == 0 ||
           (alarm->arrived_at == 0 && now < alarm->taken_at + ALARM_TAKEN_SHOWN_S);
}

/* Loads into model.alert the alarm that the visitor's press of the SOS button has raised or joined,
 * even if that alarm is closed. */
static void load_pressed(struct app *app)
{
    struct alert *alert = &app->model.alert;
    struct alarm *own = arena_alloc(&app->model.arena, sizeof *own);
    struct alarm_press press;
    if (press_find_alarm(app->setup.store, app->visit.sos.id, own)) {
        alert->own = own;
        alert->has_withdrawn =
            press_find_joined(app->setup.store, app->visit.sos.id, &press) && press.is_withdrawn;
        alert->is_of_visitor = !alert->has_withdrawn;
    }
}

/* Returns the newest open alarm that a visitor has raised at this kiosk. */
static const struct alarm *find_earlier(struct app *app, const struct alarm *open, size_t len)
{
    char kiosk[META_VALUE_MAX];
    if (len == 0 || !store_meta_get(app->setup.store, "kiosk", kiosk, sizeof kiosk)) {
        return nullptr;
    }
    for (size_t i = 0; i < len; i++) {
        if (open[i].kind[0] == '\0' && str_equal(open[i].kiosk, kiosk) &&
            is_current(&open[i], app->setup.now)) {
            return &open[i];
        }
    }
    return nullptr;
}

void alert_load(struct app *app)
{
    struct alert *alert = &app->model.alert;
    struct store *store = app->setup.store;
    struct current_alarms alarms =
        alarm_list_current(store, app->setup.station, app->setup.now, &app->model.arena);
    const struct alarm *open = alarms.all;
    app->model.evacuation =
        evacuation_find(app->setup.catalogue, alarms, app->setup.station, app->setup.now);
    for (size_t i = 0; i < alarms.n && alert->ringing == nullptr; i++) {
        alert->ringing = open[i].taken_at == 0 ? &open[i] : nullptr;
    }
    if (alert->ringing != nullptr) {
        struct alarm_origin *origin = arena_alloc(&app->model.arena, sizeof *origin);
        *origin =
            alarm_names_find_origin(store, app->setup.catalogue, alert->ringing, &app->model.arena);
        alert->origin = origin;
    }
    alert->response = response_find_on(store, app->setup.catalogue, app->setup.station);
    if (app->visit.sos.id[0] != '\0') {
        load_pressed(app);
    }
    if (alert->own == nullptr) {
        alert->own = find_earlier(app, open, alarms.n);
    }
    if (alert->own != nullptr) {
        /* With a version mismatch the alarm still counts as delivered: an older hub gets the alarm
         * separately, while its op waits (service/sync/exchange.h). */
        alert->is_told = app->link.problem == SYNC_VERSION ||
                         (alarm_is_told(store, alert->own) && app->link.state != LINK_NONE);
        reach_find(store, REACH_ALARM, alert->own->id, &alert->reach);
        if (alert->own->taken_at != 0) {
            (void)alarm_names_find(store, alert->own->taken_by, alert->taker);
            alert->has_taker_left = alarm_is_taker_gone(store, alert->own);
        }
    }
}

bool alert_is_waited_for(const struct app *app)
{
    return app->model.alert.own != nullptr && app->model.alert.own->closed_at == 0;
}
