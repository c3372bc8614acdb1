/* Putting buildings, gates and whole estates onto a map. A touch on the picture or a button only
 * leads to a path with the spot in it; the main button makes the op. */
#include <string.h>

#include <jansson.h>

#include "base/str.h"
#include "core/i18n/msg/figures.h"
#include "features/stats/map/pages.h"

enum { STEP = 100, SMALL_STEP = 15 }; /* permille */

static const struct estate *estate_at(const struct map_view *view, size_t i)
{
    return catalogue_find_estate(view->call->catalogue, view->map->estates.ids[i]);
}

static bool is_placed(const struct map_view *view, struct map_thing thing)
{
    return map_pins_find(view->pins, thing) != NULL;
}

static const char *put_path(const struct map_view *view, const char *word, struct map_thing thing)
{
    return LP(view->call, "%s/%s/%s", view->path, word, map_thing_key(thing, view->call->arena));
}

/* ---- what is missing ---- */

/* The lowest number above that; 0: there is none. */
static int32_t building_after(const struct estate *estate, int32_t number)
{
    int32_t next = 0;
    for (size_t i = 0; i < estate->buildings_len; i++) {
        const struct building_run *run = &estate->buildings[i];
        int32_t first = run->first > number ? run->first : number + 1;
        next = first <= run->last && (next == 0 || first < next) ? first : next;
    }
    return next;
}

static int64_t count_placed(const struct map_view *view, const struct estate *estate)
{
    int64_t n = 0;
    for (size_t i = 0; i < view->pins.n; i++) {
        n += view->pins.all[i].thing.estate == estate && view->pins.all[i].thing.building > 0;
    }
    return n;
}

/* A map of one estate wants its buildings, and one of several each estate as one pin, until staff
 * have begun the other way. `now`: what is being placed; it counts as begun, and is not missing. */
struct missing {
    size_t n;
    struct map_thing first, next; /* … behind `now`; without an estate: there is none */
};

static struct missing missing_of(const struct map_view *view, struct map_thing now)
{
    struct missing missing = {0};
    bool is_behind = false;
    for (size_t i = 0; i < view->map->estates.len; i++) {
        struct map_thing thing = {.estate = estate_at(view, i)};
        bool is_now = thing.estate != NULL && thing.estate == now.estate;
        is_behind = is_behind || is_now;
        if (thing.estate == NULL || (is_now && now.building == 0 && now.gate == NULL) ||
            (is_placed(view, thing) && !(is_now && now.building > 0))) {
            continue;
        }
        if (view->map->estates.len == 1 || count_placed(view, thing.estate) > 0 ||
            (is_now && now.building > 0)) {
            thing.building = building_after(thing.estate, 0);
        }
        do {
            if (!is_placed(view, thing) && !(is_now && thing.building == now.building)) {
                missing.first = missing.n++ == 0 ? thing : missing.first;
                if (missing.next.estate == NULL && is_behind &&
                    (!is_now || thing.building > now.building)) {
                    missing.next = thing;
                }
            }
            thing.building = thing.building > 0 ? building_after(thing.estate, thing.building) : 0;
        } while (thing.building > 0);
    }
    return missing;
}

size_t map_count_missing(const struct map_view *view)
{
    return missing_of(view, (struct map_thing){0}).n;
}

/* ---- what is placed ---- */

static void add_thing(const struct map_view *view, struct map_thing thing, const char *label)
{
    struct ledger_call *call = view->call;
    bool is_there = is_placed(view, thing);
    ledger_add(call,
               (struct outline_part){.kind = OUTLINE_TOOL,
                                     .id = LP(call, "thing.%s", map_thing_key(thing, call->arena)),
                                     .icon = is_there ? "check" : NULL,
                                     .label = label != NULL ? label : map_thing_label(view, thing),
                                     .state = is_there ? OUTLINE_CHOSEN : OUTLINE_PLAIN,
                                     .go = put_path(view, "put", thing)});
}

/* The plan's own gates are moved in the plan. */
static bool is_gate_of_plan(const struct map_view *view, struct map_thing gate)
{
    const struct ground_plan *plan = map_plan(view->call->catalogue, view->map);
    const char *name = text_word(LANG_ZH, "map.gate", gate.gate);
    for (size_t i = 0; plan != NULL && gate.estate == estate_at(view, 0) && i < plan->points_len;
         i++) {
        if (plan->points[i].kind == POINT_GATE &&
            str_equal(text_said(LANG_ZH, text_in(plan->points[i].name, LANG_ZH)), name)) {
            return !is_placed(view, gate);
        }
    }
    return false;
}

static void show_estate(const struct map_view *view, const struct estate *estate)
{
#define X(word) word,
    static const char *const gates[] = {MAP_GATE_LIST(X)};
#undef X
    struct ledger_call *call = view->call;
    ledger_title(call, map_words(view, estate->name), LT(call, MSG_MAP_ESTATE_LINE));
    add_thing(view, (struct map_thing){.estate = estate}, LT(call, MSG_MAP_WHOLE));
    ledger_heading(call, LT(call, MSG_MAP_GATES));
    for (size_t i = 0; i < sizeof gates / sizeof gates[0]; i++) {
        struct map_thing gate = {.estate = estate, .gate = gates[i]};
        if (!is_gate_of_plan(view, gate)) {
            add_thing(view, gate, NULL);
        }
    }
    ledger_heading(call, LT(call, MSG_MAP_BUILDINGS));
    for (int32_t n = building_after(estate, 0); n > 0; n = building_after(estate, n)) {
        add_thing(view, (struct map_thing){.estate = estate, .building = n}, NULL);
    }
}

static void add_estate(const struct map_view *view, const struct estate *estate)
{
    struct ledger_call *call = view->call;
    bool is_whole = is_placed(view, (struct map_thing){.estate = estate});
    int64_t placed = count_placed(view, estate), all = 0;
    for (int32_t n = building_after(estate, 0); n > 0; n = building_after(estate, n)) {
        all++;
    }
    bool is_done = is_whole || (placed > 0 && placed == all);
    ledger_add(call, (struct outline_part){.kind = OUTLINE_ROW,
                                           .id = LP(call, "estate.%s", estate->id),
                                           .label = map_words(view, estate->name),
                                           .line = placed > 0 ? LF(call, MSG_MAP_PLACED_OF,
                                                                   LN(call, placed), LN(call, all))
                                                   : is_whole ? LT(call, MSG_MAP_WHOLE)
                                                              : NULL,
                                           .tag = is_done      ? LT(call, MSG_MAP_PLACED)
                                                  : placed > 0 ? NULL
                                                               : LT(call, MSG_MAP_NOT_PLACED),
                                           .tone = is_done ? OUTLINE_GOOD : OUTLINE_INFO,
                                           .go = LP(call, "%s/pins/%s", view->path, estate->id)});
}

bool map_show_pins(const struct map_view *view, const char *estate)
{
    struct ledger_call *call = view->call;
    struct map_thing thing;
    if (estate[0] != '\0') {
        if (!map_thing_parse(call->catalogue, view->map, estate, &thing)) {
            return false;
        }
        call->page.up = LP(call, "%s/pins", view->path);
        show_estate(view, thing.estate);
        return true;
    }
    struct missing missing = missing_of(view, (struct map_thing){0});
    ledger_title(call, LT(call, MSG_MAP_PINS), LT(call, MSG_MAP_PINS_LINE));
    if (missing.n == 0) {
        ledger_note(call, OUTLINE_GOOD, LT(call, MSG_MAP_ALL_PLACED), NULL);
    }
    for (size_t i = 0; i < view->map->estates.len; i++) {
        if (estate_at(view, i) != NULL) {
            add_estate(view, estate_at(view, i));
        }
    }
    if (missing.n > 0) {
        ledger_add(call, (struct outline_part){.kind = OUTLINE_MAIN,
                                               .id = "map.go_on",
                                               .icon = "pin",
                                               .label = LT(call, MSG_MAP_GO_ON),
                                               .go = put_path(view, "put", missing.first)});
    }
    return true;
}

/* ---- one thing ---- */

struct putting {
    struct map_thing thing;
    const struct map_pin *pin; /* NULL: it is not placed yet */
    bool is_nudged, has_spot;  /* the path has one */
    struct plan_spot at;
    const char *name;
};

static bool take_spot(const char *word, struct plan_spot *out)
{
    char text[16];
    int64_t x = 0, y = 0;
    char *dash = str_copy(text, sizeof text, word) ? strchr(text, '-') : NULL;
    if (dash == NULL) {
        return false;
    }
    *dash = '\0';
    bool is_good =
        str_to_int(text, 0, OUTLINE_PERMILLE, &x) && str_to_int(dash + 1, 0, OUTLINE_PERMILLE, &y);
    *out = (struct plan_spot){(int32_t)x, (int32_t)y};
    return is_good;
}

static void add_pins(const struct map_view *view, const struct putting *putting)
{
    struct outline_part part = {.kind = OUTLINE_PIN,
                                .state = OUTLINE_CHOSEN,
                                .label = map_thing_label(view, putting->thing),
                                .x = putting->at.x,
                                .y = putting->at.y};
    if (putting->has_spot || putting->pin != NULL) {
        ledger_add(view->call, part);
    }
    for (size_t i = 0; i < view->pins.n; i++) {
        const struct map_pin *pin = &view->pins.all[i];
        if (pin != putting->pin && pin->thing.gate == NULL) {
            ledger_add(view->call, (struct outline_part){.kind = OUTLINE_PIN,
                                                         .label = map_thing_label(view, pin->thing),
                                                         .x = pin->at.x,
                                                         .y = pin->at.y});
        }
    }
    map_add_gates(view, putting->pin);
}

static const char *spot_path(const struct map_view *view, const struct putting *putting,
                             bool is_nudged, int x, int y)
{
    x = x < 0 ? 0 : x > OUTLINE_PERMILLE ? OUTLINE_PERMILLE : x;
    y = y < 0 ? 0 : y > OUTLINE_PERMILLE ? OUTLINE_PERMILLE : y;
    return LP(view->call, "%s/%d-%d", put_path(view, is_nudged ? "nudge" : "put", putting->thing),
              x, y);
}

static void add_steps(const struct map_view *view, const struct putting *putting)
{
    static const struct {
        const char *id, *icon;
        enum msg label;
        int x, y;
    } ways[] = {{"map.left", "back", MSG_MAP_LEFT, -1, 0},
                {"map.right", "next", MSG_MAP_RIGHT, 1, 0},
                {"map.up", "up", MSG_MAP_UP, 0, -1},
                {"map.down", "down", MSG_MAP_DOWN, 0, 1}};
    struct ledger_call *call = view->call;
    struct plan_spot at = putting->at;
    int step = putting->is_nudged ? SMALL_STEP : STEP;
    for (size_t i = 0; i < sizeof ways / sizeof ways[0]; i++) {
        ledger_add(call, (struct outline_part){.kind = OUTLINE_TAB,
                                               .id = ways[i].id,
                                               .icon = ways[i].icon,
                                               .label = LT(call, ways[i].label),
                                               .go = spot_path(view, putting, putting->is_nudged,
                                                               at.x + ways[i].x * step,
                                                               at.y + ways[i].y * step)});
    }
    ledger_add(call, (struct outline_part){
                         .kind = OUTLINE_TAB,
                         .id = "map.small_steps",
                         .label = LT(call, MSG_MAP_SMALL_STEPS),
                         .state = putting->is_nudged ? OUTLINE_CHOSEN : OUTLINE_PLAIN,
                         .go = spot_path(view, putting, !putting->is_nudged, at.x, at.y)});
}

static json_t *body_of(const struct map_view *view, struct map_thing thing)
{
    return json_pack("{ssssss}", "station", view->call->station, "map", view->map->id, "thing",
                     map_thing_key(thing, view->call->arena));
}

static void add_others(const struct map_view *view, const struct putting *putting,
                       struct map_thing next)
{
    struct ledger_call *call = view->call;
    const struct map_pin *pin = putting->pin;
    struct map_thing thing = putting->thing;
    struct outline_part part = {.kind = OUTLINE_TOOL};
    if (pin != NULL && pin->is_tapped) {
        part.id = "map.take_off";
        part.icon = pin->is_planned ? "undo" : "trash";
        part.label = LT(call, pin->is_planned ? MSG_MAP_AS_PLANNED : MSG_MAP_TAKE_OFF);
        part.deed =
            ledger_deed(call, OP_MAP_PIN, body_of(view, thing), NULL, call->page.up,
                        LF(call, pin->is_planned ? MSG_MAP_SAID_AS_PLANNED : MSG_MAP_SAID_TAKEN_OFF,
                           putting->name));
        ledger_add(call, part);
    }
    if (pin == NULL && next.estate != NULL) {
        part.id = "map.skip";
        part.label = LT(call, MSG_MAP_SKIP);
        part.go = put_path(view, "put", next);
        ledger_add(call, part);
    }
    if (pin == NULL && thing.gate == NULL && thing.building == 0 &&
        (thing.building = building_after(thing.estate, 0)) > 0) {
        part.id = "map.by_building";
        part.label = LT(call, MSG_MAP_BY_BUILDING);
        part.go = put_path(view, "put", thing);
        ledger_add(call, part);
    }
}

/* Who corrects one, or places a gate, comes back to the list; else the next one is offered. */
static void add_main(const struct map_view *view, const struct putting *putting,
                     struct missing missing)
{
    struct ledger_call *call = view->call;
    json_t *body = body_of(view, putting->thing);
    const char *then = putting->pin != NULL || putting->thing.gate != NULL ? call->page.up
                       : missing.next.estate != NULL ? put_path(view, "put", missing.next)
                                                     : view->path;
    json_object_set_new(body, "x", json_integer(putting->at.x));
    json_object_set_new(body, "y", json_integer(putting->at.y));
    ledger_add(call, (struct outline_part){
                         .kind = OUTLINE_MAIN,
                         .id = "map.here",
                         .icon = "check",
                         .label = LT(call, MSG_MAP_HERE),
                         .state = putting->has_spot ? OUTLINE_PLAIN : OUTLINE_DISABLED,
                         .deed = ledger_deed(call, OP_MAP_PIN, body, NULL, then,
                                             LF(call, MSG_MAP_SAID_PLACED, putting->name))});
}

bool map_show_put(const struct map_view *view, bool is_nudged, const char *key, const char *spot)
{
    struct ledger_call *call = view->call;
    struct putting putting = {.is_nudged = is_nudged,
                              .has_spot = spot[0] != '\0',
                              .at = {OUTLINE_PERMILLE / 2, OUTLINE_PERMILLE / 2}};
    if (!map_thing_parse(call->catalogue, view->map, key, &putting.thing) ||
        (putting.has_spot && !take_spot(spot, &putting.at))) {
        return false;
    }
    putting.pin = map_pins_find(view->pins, putting.thing);
    putting.at = putting.pin != NULL && !putting.has_spot ? putting.pin->at : putting.at;
    putting.name = map_thing_name(view, putting.thing);
    call->page.up = LP(call, "%s/pins/%s", view->path, putting.thing.estate->id);
    ledger_title(call, LF(call, MSG_MAP_WHERE, putting.name), LT(call, MSG_MAP_WHERE_LINE));
    if (view->pins.tapped_n >= MAP_PINS_MAX && (putting.pin == NULL || !putting.pin->is_tapped)) {
        call->page.outline.line = NULL;
        ledger_note(call, OUTLINE_CAUTION, LF(call, MSG_MAP_FULL, LN(call, MAP_PINS_MAX)),
                    LT(call, MSG_MAP_FULL_LINE));
        return true;
    }
    struct missing missing = missing_of(view, putting.thing);
    map_add_picture(view, put_path(view, "nudge", putting.thing));
    add_pins(view, &putting);
    add_steps(view, &putting);
    add_others(view, &putting, missing.next);
    add_main(view, &putting, missing);
    return true;
}
