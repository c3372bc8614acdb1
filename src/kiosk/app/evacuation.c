#include "kiosk/app/evacuation.h"

#include "features/sensors/danger.h"

/* Taking the alarm does not make the room safe. But an alarm that staff have forgotten to take or
 * to close must not keep people out for days. */
static bool is_current(const struct alarm *alarm, instant now)
{
    return now < (alarm->taken_at != 0 ? alarm->taken_at + ALARM_TAKEN_SHOWN_S
                                       : alarm->raised_at + ALARM_UNTAKEN_SHOWN_S);
}

void evacuation_load(struct app *app, struct current_alarms alarms)
{
    const struct catalogue *catalogue = app->setup.catalogue;
    const struct alarm *open = alarms.all;
    if (catalogue == nullptr || catalogue_len(catalogue, CONTENT_SENSOR) == 0) {
        return;
    }
    for (size_t i = 0; i < alarms.n && app->model.evacuation == nullptr; i++) {
        if (is_current(&open[i], app->setup.now) &&
            sensor_alarm_is_inside(catalogue, &open[i], app->setup.station)) {
            app->model.evacuation = &open[i];
        }
    }
}
