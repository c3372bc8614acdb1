#include "core/i18n/msg/forms.h"
#include "kiosk/screens/site_map/plan.h"

/* How long until it opens. */
static int32_t wait_of(const struct plan_point *door, int32_t second)
{
    return (door->opens_s - second + DAY_S) % DAY_S;
}

const char *plan_doors(const struct canvas *canvas)
{
    const struct app *app = canvas->app;
    const struct ground_plan *plan =
        app->setup.catalogue ? catalogue_find_plan(app->setup.catalogue, app->setup.station) : NULL;
    const struct plan_point *next = NULL;
    const char *words = "";
    int32_t second = second_of_instant(app->setup.now);
    const struct station *station =
        plan ? catalogue_find_station(app->setup.catalogue, app->setup.station) : NULL;
    /* The site map knows neither the days off nor the closures. */
    if (station && !presence_holds_between(app->setup.catalogue, station, PRESENCE_OPEN,
                                           app->setup.now, app->setup.now - second + DAY_S)) {
        return words;
    }
    for (size_t i = 0; plan && !app->setup.has_lost_time && i < plan->points_len; i++) {
        const struct plan_point *door = &plan->points[i];
        if (door->kind != POINT_DOOR) {
            continue;
        }
        if (!point_is_open(door, second)) {
            next = !next || wait_of(door, second) < wait_of(next, second) ? door : next;
            continue;
        }
        const char *hours = plan_hours(canvas, door);
        words = arena_printf(canvas->arena, "%s%s%s%s%s", words, words[0] != '\0' ? "\n" : "",
                             plan_name(canvas, door), canvas->lang == LANG_EN ? " " : "",
                             hours ? hours : T(canvas, MSG_PLAN_ALWAYS));
    }
    if (words[0] == '\0' && next) {
        words = arena_printf(canvas->arena, "%s%s%s", plan_name(canvas, next),
                             canvas->lang == LANG_EN ? " " : "", plan_hours(canvas, next));
    }
    return words;
}
