#include "kiosk/layout/call_hours.h"

#include "core/content/catalogue/station_periods.h"
#include "core/i18n/opening_words.h"
#include "kiosk/layout/chrome.h"

static bool asks_for_time(const struct request_kind *kind)
{
    for (size_t i = 0; i < kind->fields_len; i++) {
        if (kind->fields[i].kind == FIELD_DATE || kind->fields[i].kind == FIELD_HALFDAYS) {
            return true;
        }
    }
    for (size_t i = 0; i < kind->urgencies_len; i++) {
        if (kind->urgencies[i].term.unit == TERM_SAME_DAY) {
            return true; /* It offers a call by some hour, which may be after the staffed ones. */
        }
    }
    return false;
}

const char *call_hours_say(const struct canvas *canvas, const struct request_kind *kind,
                           const struct urgency *urgency)
{
    const struct app_setup *setup = &canvas->app->setup;
    const struct station *station = catalogue_find_station(setup->catalogue, setup->station);
    if (station == nullptr || kind->contact.phone == PHONE_NONE || asks_for_time(kind) ||
        urgency->is_danger ||
        (urgency->term.unit != TERM_WORKING_DAYS && urgency->term.unit != TERM_DESK_HOURS)) {
        return nullptr;
    }
    const struct opening_week *week = station_find_hours(station, setup->now).week;
    const char *hours =
        week != nullptr ? opening_say(canvas->arena, canvas->lang, week, OPENING_STAFFED) : "";
    return hours[0] != '\0' ? hours : nullptr;
}
