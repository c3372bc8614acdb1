#include "features/stats/map/pages.h"

#include "base/str.h"
#include "core/content/catalogue/building.h"
#include "core/i18n/msg/figures.h"
#include "features/stats/indicators/content.h"

/* ---- what its pages share ---- */

const char *map_words(const struct map_view *view, struct text text)
{
    return arena_strdup(view->call->arena, text_in(text, view->call->lang));
}

static const char *part_name(const struct map_view *view, struct map_thing thing)
{
    struct ledger_call *call = view->call;
    return thing.gate != NULL ? text_word(call->lang, "map.gate", thing.gate)
                              : building_name(thing.estate, thing.building, BUILDING_USUAL,
                                              call->lang, call->arena);
}

const char *map_thing_name(const struct map_view *view, struct map_thing thing)
{
    const char *estate = map_words(view, thing.estate->name);
    return thing.gate == NULL && thing.building == 0
               ? estate
               : LP(view->call, "%s %s", estate, part_name(view, thing));
}

const char *map_thing_label(const struct map_view *view, struct map_thing thing)
{
    return thing.gate == NULL && thing.building == 0 ? map_thing_name(view, thing)
                                                     : part_name(view, thing);
}

void map_add_picture(const struct map_view *view, const char *go)
{
    struct ledger_call *call = view->call;
    ledger_add(call, (struct outline_part){.kind = OUTLINE_MAP,
                                           .id = "map.picture",
                                           .icon = arena_strdup(call->arena, view->map->id),
                                           .label = map_words(view, view->map->name),
                                           .go = go});
}

static void add_gate(const struct map_view *view, const char *label, struct plan_spot at)
{
    ledger_add(view->call,
               (struct outline_part){.kind = OUTLINE_PIN, .label = label, .x = at.x, .y = at.y});
}

void map_add_gates(const struct map_view *view, const struct map_pin *unless)
{
    const struct ground_plan *plan = map_plan(view->call->catalogue, view->map);
    for (size_t i = 0; i < view->pins.n; i++) {
        const struct map_pin *pin = &view->pins.all[i];
        if (pin->thing.gate != NULL && pin != unless) {
            add_gate(view, map_thing_label(view, pin->thing), pin->at);
        }
    }
    for (size_t i = 0; plan != NULL && i < plan->points_len; i++) {
        if (plan->points[i].kind == POINT_GATE) {
            add_gate(view, map_words(view, plan->points[i].name), plan->points[i].at);
        }
    }
}

/* ---- the map ---- */

static const char *path_of(const struct map_view *view, const struct figure *figure,
                           const struct map *map)
{
    struct ledger_call *call = view->call;
    return LP(call, "map/%s/%s/%s", months_word(view->months, call->arena), figure->id, map->id);
}

static bool is_here(const struct ledger_call *call, const struct map *map)
{
    return catalogue_find_map(call->catalogue, call->station, map->id) == map;
}

static void add_maps(const struct map_view *view)
{
    struct ledger_call *call = view->call;
    size_t n = 0;
    for (size_t i = 0; i < catalogue_len(call->catalogue, CONTENT_MAP); i++) {
        n += is_here(call, &catalogue_maps(call->catalogue)[i]);
    }
    for (size_t i = 0; n > 1 && i < catalogue_len(call->catalogue, CONTENT_MAP); i++) {
        const struct map *map = &catalogue_maps(call->catalogue)[i];
        if (is_here(call, map)) {
            ledger_add(call, (struct outline_part){.kind = OUTLINE_TAB,
                                                   .id = LP(call, "maps.%s", map->id),
                                                   .label = map_words(view, map->name),
                                                   .state = map == view->map ? OUTLINE_CHOSEN
                                                                             : OUTLINE_PLAIN,
                                                   .go = path_of(view, view->figure, map)});
        }
    }
}

/* As tabs, so that they stand apart from the tools of the months. */
static void add_tool(struct ledger_call *call, const char *id, const char *icon, enum msg label,
                     const char *go)
{
    ledger_add(
        call, (struct outline_part){
                  .kind = OUTLINE_TAB, .id = id, .icon = icon, .label = LT(call, label), .go = go});
}

static void add_choices(const struct map_view *view)
{
    struct ledger_call *call = view->call;
    size_t missing = map_count_missing(view);
    if (view->pins.n == 0) {
        ledger_note(call, OUTLINE_INFO, LT(call, MSG_MAP_EMPTY), LT(call, MSG_MAP_EMPTY_LINE));
    } else if (missing > 0) {
        ledger_note(call, OUTLINE_CAUTION, LF(call, MSG_MAP_MISSING, LN(call, (int64_t)missing)),
                    NULL);
    }
    add_maps(view);
    add_tool(call, "map.figures", "palette", MSG_MAP_OTHER_FIGURE,
             LP(call, "%s/figures", view->path));
    figures_offer_months(call, view->months, "map",
                         LP(call, "/%s/%s", view->figure->id, view->map->id));
    add_tool(
        call, "map.figure", "list", MSG_MAP_FIGURE,
        LP(call, "figures/%s/one/%s", months_word(view->months, call->arena), view->figure->id));
    add_tool(call, "map.pins", "pin", MSG_MAP_PINS, LP(call, "%s/pins", view->path));
}

static bool is_offered(const struct ledger_call *call, const struct figure *figure)
{
    return catalogue_find_figure(call->catalogue, call->station, figure->id) == figure &&
           figure_knows_grids(figure);
}

static void show_figures(const struct map_view *view)
{
    struct ledger_call *call = view->call;
    ledger_title(call, LT(call, MSG_MAP_WHICH_FIGURE), map_words(view, view->map->name));
    for (size_t i = 0; i < catalogue_len(call->catalogue, CONTENT_FIGURE); i++) {
        const struct figure *figure = &catalogue_figures(call->catalogue)[i];
        if (is_offered(call, figure)) {
            ledger_add(call, (struct outline_part){.kind = OUTLINE_TOOL,
                                                   .id = LP(call, "figure.%s", figure->id),
                                                   .label = map_words(view, figure->name),
                                                   .state = figure == view->figure ? OUTLINE_CHOSEN
                                                                                   : OUTLINE_PLAIN,
                                                   .go = path_of(view, figure, view->map)});
        }
    }
}

/* ---- the ledger ---- */

/* For "" the station's first. */
static const struct map *map_of(const struct ledger_call *call, const char *id)
{
    for (size_t i = 0; id[0] == '\0' && i < catalogue_len(call->catalogue, CONTENT_MAP); i++) {
        if (is_here(call, &catalogue_maps(call->catalogue)[i])) {
            return &catalogue_maps(call->catalogue)[i];
        }
    }
    return catalogue_find_map(call->catalogue, call->station, id);
}

static const struct figure *figure_of(const struct ledger_call *call, const char *id)
{
    for (size_t i = 0; id[0] == '\0' && i < catalogue_len(call->catalogue, CONTENT_FIGURE); i++) {
        if (is_offered(call, &catalogue_figures(call->catalogue)[i])) {
            return &catalogue_figures(call->catalogue)[i];
        }
    }
    return catalogue_find_figure(call->catalogue, call->station, id);
}

static void offer(struct ledger_call *call)
{
    if (figures_may(call) && map_of(call, "") != NULL && figure_of(call, "") != NULL) {
        ledger_add(call, (struct outline_part){.kind = OUTLINE_ROW,
                                               .id = "ledger.map",
                                               .icon = "map",
                                               .label = LT(call, MSG_MAP_TITLE),
                                               .line = LT(call, MSG_MAP_LINE),
                                               .go = "map"});
    }
}

static bool show(struct ledger_call *call)
{
    const char *const *args = call->args;
    struct map_view view = {.call = call,
                            .months = figures_months(call, args[0]),
                            .figure = figure_of(call, args[1]),
                            .map = map_of(call, args[2])};
    if (!figures_may(call) || view.figure == NULL || view.map == NULL) {
        return false;
    }
    ledger_title(call, LT(call, MSG_MAP_TITLE), NULL);
    call->page.up = "";
    if (!figures_are_here(call)) {
        return true;
    }
    int64_t failures = store_failures(call->store);
    view.path = path_of(&view, view.figure, view.map);
    view.pins = map_pins_of(call->store, call->catalogue, view.map, call->arena);
    if (args[3][0] == '\0') {
        map_show_colours(&view, add_choices);
        figures_check_read(call, failures);
        return true;
    }
    call->page.up = view.path;
    if (str_equal(args[3], "figures")) {
        show_figures(&view);
        return true;
    }
    bool is_nudged = str_equal(args[3], "nudge");
    if (is_nudged || str_equal(args[3], "put")) {
        return map_show_put(&view, is_nudged, args[4], args[5]);
    }
    return str_equal(args[3], "pins") && map_show_pins(&view, args[4]);
}

const struct ledger map_ledger = {.word = "map", .offer = offer, .show = show};
