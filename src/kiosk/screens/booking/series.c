/* The page of one event, with its dates. */
#include "core/i18n/msg/kiosk.h"
#include "kiosk/layout/described.h"
#include "kiosk/layout/menu.h"
#include "kiosk/screens/booking/sessions.h"
#include "kiosk/screens/riders/riders.h"
#include "service/describe/event.h"

static void load_series(struct app *app)
{
    struct agenda_source source = app_agenda_source(app);
    app->model.agenda =
        agenda_next(&source, app_location(app)->ref, COURSE_LOADED, &app->model.arena);
    queues_load(app);
    lately_load(app, RECAP_OF_SERIES, app_location(app)->ref);
}

static bool is_on_most_days(const struct agenda *dates)
{
    constexpr unsigned MOST_DAYS = 4;
    unsigned seen = 0, weekdays = 0;
    for (size_t i = 0; i < dates->n; i++) {
        unsigned bit = 1U << weekday_of_day(dates->items[i].day);
        weekdays += (seen & bit) == 0 ? 1 : 0;
        seen |= bit;
    }
    return weekdays >= MOST_DAYS;
}

static void body_series(const struct canvas *canvas, struct column *column)
{
    const struct app *app = canvas->app;
    const struct series *series =
        catalogue_find_bookable(app->setup.catalogue, app_location(app)->ref);
    /* If the visitor came from a ticket's page, the event is described for that one person's
     * booking. */
    const struct describer by = described_by(canvas);
    const struct description event =
        describe_event(&by, series, &app->model.agenda, app_is_on_trail(app, SCREEN_TICKET));
    column_title(column,
                 series->is_confidential ? event.title
                                         : menu_title(canvas, MENU_SERIES, series->id, event.title),
                 event.line);
    /* The dates come first if the visitor came from a service's page, which has just shown the
     * facts. For an event that runs on most days the facts stay first, so that the visitor sees the
     * time and the price before choosing among a week's worth of dates. */
    bool are_dates_first =
        app_is_on_trail(app, SCREEN_SERVICE) && !is_on_most_days(&app->model.agenda);
    if (!are_dates_first) {
        described_put(column, &event, ROLES_FACTS);
    }
    course_put_chips(canvas, column);
    column_content(column);
    queues_put_during(canvas, column, series->id);
    concerns_put_row(canvas, column, series->answers);
    series_put_ways(canvas, column, series->id, NULL);
    described_put(column, &event, ROLES_ALL & ~ROLES_FACTS);
    if (are_dates_first) {
        described_put(column, &event, ROLES_FACTS);
    }
    lately_put(canvas, column, LATELY_SHOWN);
}

static void view_series(const struct app *app, struct canvas *canvas)
{
    struct box rest = chrome_begin(canvas);
    if (!catalogue_find_bookable(app->setup.catalogue, app_location(app)->ref)) {
        chrome_gone(canvas, rest);
        return;
    }
    chrome_bottom(canvas, &rest, NULL, 0);
    chrome_column(canvas, rest, "list.dates", T(canvas, MSG_ITEM_NEXT_TIMES), body_series);
}

const struct screen screen_series = {
    .name = "series", .load = load_series, .view = view_series, .act = queue_act};
