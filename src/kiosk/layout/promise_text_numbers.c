/* The phone numbers to call during an alarm, which the bars of every screen show. */
#include "kiosk/layout/promise_text.h"

#include "core/i18n/msg/alarms.h"
#include "core/i18n/msg/hours.h"

const char *promise_text_numbers(const struct canvas *canvas, bool is_spoken)
{
    struct desk_phone phone = desk_phone(canvas->app);
    if (phone.is_unanswered) {
        return T(canvas, is_spoken ? MSG_HOURS_SOS_NUMBERS : MSG_HOURS_SOS_BAR);
    }
    return TF(canvas, is_spoken ? MSG_SOS_BAR_SPOKEN : MSG_SOS_BAR, phone.number);
}

const char *promise_text_numbers_and_address(const struct canvas *canvas, bool is_spoken)
{
    const struct app *app = canvas->app;
    const struct station *station =
        catalogue_find_station(app->setup.catalogue, app->setup.station);
    return arena_printf(canvas->arena, "%s\n%s", promise_text_numbers(canvas, is_spoken),
                        station != nullptr ? canvas_text(canvas, station->address) : "");
}
