/* Tells a visitor when the station is open and when somebody is there. The search leads here. */
#include "kiosk/layout/chrome.h"
#include "kiosk/layout/written.h"

static void body(const struct canvas *canvas, struct column *column)
{
    const struct app *app = canvas->app;
    const struct station *station =
        catalogue_find_station(app->setup.catalogue, app->setup.station);
    column_title(column, T(canvas, MSG_HOURS_OPENING), NULL);
    written_put_closure(canvas, column, app->setup.now + (instant)CLOSURE_NOTICE_DAYS * DAY_S);
    if (station != NULL) {
        const struct fact facts[] = {
            {.icon = "clock",
             .label = T(canvas, MSG_HOURS_WHEN_OPEN),
             .value = station_say_kind(station, OPENING_OPEN, app->setup.now, canvas->lang,
                                       canvas->arena)},
            {.icon = "user",
             .label = T(canvas, MSG_HOURS_WHEN_STAFFED),
             .value = station_say_kind(station, OPENING_STAFFED, app->setup.now, canvas->lang,
                                       canvas->arena)}};
        column_facts(column, FACTS_BESIDE, facts, sizeof facts / sizeof facts[0]);
        const char *planned =
            station_say_planned(station, app->setup.now, canvas->lang, canvas->arena);
        if (planned != NULL) {
            column_banner(column, &(struct banner){TONE_YELLOW, "calendar", planned, NULL});
        }
    }
    if (written_find_desk(app) != DESK_UNKNOWN) {
        written_put_desk(canvas, column);
    }
    written_put_message(canvas, column);
}

static void view(const struct app *app, struct canvas *canvas)
{
    (void)app;
    struct box rest = chrome_begin(canvas);
    chrome_bottom(canvas, &rest, NULL, 0);
    chrome_column(canvas, rest, "list.opening", T(canvas, MSG_HOURS_OPENING), body);
}

const struct screen screen_opening = {.name = "opening", .view = view};
