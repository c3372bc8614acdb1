#include "features/sensors/evacuation.h"

#include "core/i18n/msg/intake.h"
#include "core/i18n/text.h"
#include "features/sensors/danger.h"

/* Returns whether people must still stay out of the station because of this alarm. Staff taking the
 * alarm does not make the room safe, but one that they have forgotten to take or close must not
 * keep people out for days. */
static bool is_current(const struct alarm *alarm, instant now)
{
    return now < (alarm->taken_at != 0 ? alarm->taken_at + ALARM_TAKEN_SHOWN_S
                                       : alarm->raised_at + ALARM_UNTAKEN_SHOWN_S);
}

const struct alarm *evacuation_find(const struct catalogue *catalogue, struct current_alarms alarms,
                                    const char *station, instant now)
{
    if (catalogue == nullptr || catalogue_len(catalogue, CONTENT_SENSOR) == 0) {
        return nullptr;
    }
    for (size_t i = 0; i < alarms.n; i++) {
        if (is_current(&alarms.all[i], now) &&
            sensor_alarm_is_inside(catalogue, &alarms.all[i], station)) {
            return &alarms.all[i];
        }
    }
    return nullptr;
}

const char *evacuation_say_how(const struct alarm *alarm, enum lang lang, struct arena *arena)
{
    return text_fmt(arena, lang, MSG_DANGER_LEAVE_HOW,
                    text_in((struct text){alarm->what[LANG_ZH], alarm->what[LANG_EN]}, lang));
}
