#include "kiosk/screens/site_map/plan.h"

#include <string.h>

#include "base/utf8.h"
#include "core/i18n/msg/forms.h"
#include "core/i18n/msg/riders.h"
#include "features/riders/content.h"

static const struct {
    enum msg word;
    const char *icon;
} kinds[POINT_KIND_COUNT] = {
    [POINT_HERE] = {MSG_PLAN_HERE, "pin"},
    [POINT_DOOR] = {MSG_PLAN_DOOR, "room"},
    [POINT_GATE] = {MSG_PLAN_GATE, "gate"},
    [POINT_BUILDING] = {MSG_PLAN_BUILDING, "building"},
    [POINT_PARKING] = {MSG_PLAN_PARKING, "parking"},
    [POINT_BATTERY] = {MSG_PLAN_BATTERY, "swap"},
    [POINT_TOILET] = {MSG_PLAN_TOILET, "wc"},
    [POINT_WATER] = {MSG_PLAN_WATER, "cup"},
    [POINT_CHARGE] = {MSG_PLAN_CHARGE, "bolt"},
    [POINT_REPAIR] = {MSG_PLAN_REPAIR, "wrench"},
    [POINT_OTHER] = {MSG_PLAN_OTHER, "star"},
};

enum msg plan_kind_word(enum point_kind kind)
{
    return kinds[kind].word;
}

const char *plan_kind_icon(enum point_kind kind)
{
    return kinds[kind].icon;
}

/* Returns NULL unless the point is a facility that one fault puts out of use. */
static const struct amenity_state *find_state(const struct app *app, const struct plan_point *point)
{
    const struct amenity *amenity = catalogue_find_amenity(app->setup.catalogue, point->id);
    const struct amenity_news *all = app->model.boards.amenities;
    return amenity && all && amenity->use.places <= 1
               ? &all[amenity - catalogue_amenities(app->setup.catalogue)].state
               : NULL;
}

bool plan_is_broken(const struct app *app, const struct plan_point *point)
{
    const struct amenity_state *state = find_state(app, point);
    return state != NULL && state->is_broken;
}

const char *plan_hours(const struct canvas *canvas, const struct plan_point *point)
{
    instant now = canvas->app->setup.now;
    if (plan_is_broken(canvas->app, point)) {
        return T(canvas, find_state(canvas->app, point)->is_out ? MSG_AMENITY_BROKEN
                                                                : MSG_AMENITY_REPORTED);
    }
    if (point->opens_s == point->closes_s || canvas->app->setup.has_lost_time) {
        return NULL;
    }
    bool is_open = point_is_open(point, second_of_instant(now));
    instant turn = instant_of_day(day_of_instant(now), is_open ? point->closes_s : point->opens_s);
    return TF(canvas, is_open ? MSG_PLAN_OPEN : MSG_PLAN_SHUT,
              is_open && point->closes_s == DAY_S ? "24:00" : text_clock(canvas->arena, turn));
}

/* Without a clock every gate counts as open. */
static bool is_open_in(const struct app *app, const struct plan_point *gate, int32_t wait_s)
{
    return app->setup.has_lost_time ||
           point_is_open(gate, second_of_instant(app->setup.now + wait_s));
}

struct plan_route plan_route(const struct canvas *canvas, const struct plan_look *look)
{
    enum { RIDE_S = 30 * MINUTE_S }; /* a gate that shuts sooner may be shut on arrival */
    const struct app *app = canvas->app;
    const struct plan_point *point = look->point;
    const struct plan_point *usual = point ? plan_find_point(look->plan, point->gate) : NULL;
    struct plan_route route = {usual, true, "", point ? canvas_text(canvas, point->line) : ""};
    if (usual == NULL) {
        return route;
    }
    if (!is_open_in(app, usual, 0)) {
        const struct plan_point *other = plan_find_point(look->plan, usual->instead);
        route =
            (struct plan_route){other && is_open_in(app, other, 0) ? other : NULL, false, "", ""};
    }
    if (!route.is_usual || !is_open_in(app, usual, RIDE_S)) {
        const char *hours =
            TF(canvas, MSG_PLAN_GATE_HOURS, plan_name(canvas, usual), plan_hours(canvas, usual));
        route.line = route.line[0] != '\0'
                         ? arena_printf(canvas->arena, "%s\n%s", route.line, hours)
                         : hours;
    }
    if (route.gate != NULL) {
        route.gate_words = TF(canvas, MSG_PLAN_BY_GATE, plan_name(canvas, route.gate));
    }
    return route;
}

const char *plan_code(const struct canvas *canvas, const struct plan_look *look)
{
    const struct plan_point *point = look->point;
    if (point->code[0] != '\0' && strlen(point->code) <= SLIP_QR_MAX) {
        return point->code;
    }
    struct plan_route route = plan_route(canvas, look);
    const char *parts[] = {route.gate_words, route.line};
    const char *way = "";
    for (size_t i = 0; i < 2; i++) {
        if (parts[i][0] != '\0') {
            way = arena_printf(canvas->arena, "%s%s%s", way,
                               way[0] != '\0' ? T(canvas, MSG_PLAN_THEN) : "", parts[i]);
        }
    }
    const char *name = arena_printf(canvas->arena, "%s %s", canvas_text(canvas, look->plan->name),
                                    plan_name(canvas, point));
    char *words =
        arena_strdup(canvas->arena, way[0] != '\0' ? TF(canvas, MSG_PLAN_CODE, name, way) : name);
    while (strlen(words) > SLIP_QR_MAX) {
        utf8_drop_last(words);
    }
    return words;
}
