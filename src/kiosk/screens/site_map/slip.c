#include "core/i18n/msg/forms.h"
#include "core/i18n/msg/tickets.h"
#include "kiosk/screens/site_map/plan.h"

#include <string.h>

static struct slip_spot spot_of(const struct canvas *canvas, const struct plan_point *point)
{
    return (struct slip_spot){.x = point->at.x, .y = point->at.y, .label = plan_tag(canvas, point)};
}

/* What is chosen, or all of its kind; where one is now, the buildings' numbers, and the way. */
static struct slip_plan *fill_plan(const struct canvas *canvas, const struct plan_look *look)
{
    const struct ground_plan *plan = look->plan;
    const struct plan_point *point = look->point;
    struct plan_route route = plan_route(canvas, look);
    const struct plan_point *gate = route.gate;
    struct slip_plan *out = arena_alloc(canvas->arena, sizeof *out);
    *out =
        (struct slip_plan){.picture = plan->picture, .width = plan->width, .height = plan->height};
    struct slip_spot *spots = arena_array(canvas->arena, plan->points_len, sizeof *spots);
    for (size_t i = 0; i < plan->points_len; i++) {
        const struct plan_point *each = &plan->points[i];
        bool is_asked = point ? each == point || each == gate : each->kind == look->kind;
        if (is_asked) {
            spots[out->spots_len] = spot_of(canvas, each);
            spots[out->spots_len++].kind = each == point ? SPOT_GOAL : SPOT_SIGN;
        } else if (each->kind == POINT_HERE) {
            spots[out->spots_len] = spot_of(canvas, each);
            spots[out->spots_len++].label = T(canvas, MSG_PLAN_HERE_PAPER);
        } else if (each->kind == POINT_BUILDING && each->number > 0) {
            spots[out->spots_len] = spot_of(canvas, each);
            spots[out->spots_len++].kind = SPOT_NUMBER;
        }
    }
    out->spots = spots;
    if (gate && route.is_usual && point->way_len > 0) {
        struct slip_spot *way = arena_array(canvas->arena, point->way_len + 2, sizeof *way);
        way[out->way_len++] = (struct slip_spot){.x = gate->at.x, .y = gate->at.y};
        for (size_t i = 0; i < point->way_len; i++) {
            way[out->way_len++] = (struct slip_spot){.x = point->way[i].x, .y = point->way[i].y};
        }
        way[out->way_len++] = (struct slip_spot){.x = point->at.x, .y = point->at.y};
        out->way = way;
    }
    return out;
}

bool plan_slip(const struct app *app, struct arena *arena, struct slip_data *out)
{
    struct canvas canvas = {.app = app, .arena = arena, .lang = app->visit.lang};
    struct plan_look look = plan_look(app);
    if (!look.plan) {
        return false;
    }
    *out = (struct slip_data){
        .station = slip_place_words(arena, canvas.lang, look.plan->name),
        .title =
            look.point ? plan_name(&canvas, look.point) : T(&canvas, plan_kind_word(look.kind)),
        .plan = fill_plan(&canvas, &look),
        .phone = {T(&canvas, MSG_SLIP_PHONE), slip_phone_words(&canvas)},
    };
    if (look.point) {
        const struct canvas local = {.app = app, .arena = arena, .lang = LANG_ZH};
        out->title = slip_place_words(arena, canvas.lang,
                                      (struct text){plan_name(&local, look.point), out->title});
        struct plan_route route = plan_route(&canvas, &look);
        out->when.text = route.gate_words;
        out->remark = route.line;
        out->qr = plan_code(&canvas, &look);
        out->uses[0] = T(&canvas, MSG_PLAN_SCAN);
    }
    return true;
}
