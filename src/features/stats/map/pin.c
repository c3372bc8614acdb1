#include "features/stats/map/pin.h"

#include <string.h>

#include <jansson.h>

#include "base/str.h"
#include "core/content/catalogue/building.h"
#include "core/staff/right.h"
#include "core/store/internal.h"
#include "features/stats/map/pages.h"

/* ---- things ---- */

bool map_thing_parse(const struct catalogue *catalogue, const struct map *map, const char *key,
                     struct map_thing *out)
{
#define X(word) word,
    static const char *const gates[] = {MAP_GATE_LIST(X)};
#undef X
    char id[CONTENT_ID_SIZE];
    int64_t number = 0;
    if (!str_copy(id, sizeof id, key)) {
        return false;
    }
    char *part = strchr(id, '.');
    if (part != NULL) {
        *part++ = '\0';
    }
    *out = (struct map_thing){
        .estate = id_list_has(map->estates, id) ? catalogue_find_estate(catalogue, id) : NULL};
    if (out->estate == NULL || part == NULL) {
        return out->estate != NULL;
    }
    for (size_t i = 0; i < sizeof gates / sizeof gates[0]; i++) {
        out->gate = str_equal(gates[i], part) ? gates[i] : out->gate;
    }
    /* One thing has one key: 3, not 03. */
    if (part[0] >= '1' && part[0] <= '9' && str_to_int(part, 1, INT32_MAX, &number) &&
        building_find_run(out->estate, number) != NULL) {
        out->building = (int32_t)number;
    }
    return out->gate != NULL || out->building > 0;
}

const char *map_thing_key(struct map_thing thing, struct arena *arena)
{
    return thing.gate != NULL   ? arena_printf(arena, "%s.%s", thing.estate->id, thing.gate)
           : thing.building > 0 ? arena_printf(arena, "%s.%d", thing.estate->id, thing.building)
                                : thing.estate->id;
}

/* ---- pins ---- */

const struct ground_plan *map_plan(const struct catalogue *catalogue, const struct map *map)
{
    for (size_t i = 0; i < catalogue->plans_len; i++) {
        if (str_equal(catalogue->plans[i].id, map->plan)) {
            return &catalogue->plans[i];
        }
    }
    return NULL;
}

struct map_pin *map_pins_find(struct map_pins pins, struct map_thing thing)
{
    for (size_t i = 0; i < pins.n; i++) {
        struct map_thing one = pins.all[i].thing;
        if (one.estate == thing.estate && one.building == thing.building &&
            str_equal(one.gate ? one.gate : "", thing.gate ? thing.gate : "")) {
            return &pins.all[i];
        }
    }
    return NULL;
}

static int64_t rank_of(const struct map *map, struct map_thing thing)
{
    size_t estate = 0;
    while (!str_equal(map->estates.ids[estate], thing.estate->id)) {
        estate++;
    }
    return thing.gate != NULL ? INT64_MAX : (int64_t)estate * INT32_MAX + thing.building;
}

static struct map_pin *pin_of(struct map_pins *pins, const struct map *map, struct map_thing thing)
{
    struct map_pin *pin = map_pins_find(*pins, thing);
    if (pin != NULL) {
        return pin;
    }
    for (pin = &pins->all[pins->n++];
         pin > pins->all && rank_of(map, pin[-1].thing) > rank_of(map, thing); pin--) {
        *pin = pin[-1];
    }
    *pin = (struct map_pin){.thing = thing};
    return pin;
}

static int64_t rows_of(struct store *store, const char *map)
{
    return db_int(store->db, 0, "SELECT count(*) FROM map_pin WHERE map = ?1", "s", map);
}

struct map_pins map_pins_of(struct store *store, const struct catalogue *catalogue,
                            const struct map *map, struct arena *arena)
{
    const struct ground_plan *plan = map_plan(catalogue, map);
    size_t planned = plan != NULL && map->estates.len > 0 ? plan->points_len : 0;
    size_t most = planned + (size_t)rows_of(store, map->id);
    struct map_pins pins = {.all = arena_array(arena, most, sizeof *pins.all)};
    struct map_thing thing;
    for (size_t i = 0; i < planned; i++) {
        const struct plan_point *point = &plan->points[i];
        const struct estate *estate = catalogue_find_estate(catalogue, map->estates.ids[0]);
        int32_t number = point->number > 0 ? point->number
                                           : building_read(estate, text_in(point->name, LANG_ZH));
        if (point->kind == POINT_BUILDING &&
            map_thing_parse(catalogue, map,
                            arena_printf(arena, "%s.%d", map->estates.ids[0], number), &thing)) {
            *pin_of(&pins, map, thing) =
                (struct map_pin){.thing = thing, .at = point->at, .is_planned = true};
        }
    }
    /* Pins of what content has lost wait for it to come back. */
    struct query *query = db_query(
        store->db, "SELECT thing, x, y FROM map_pin WHERE map = ?1 ORDER BY thing", "s", map->id);
    while (query_next(query)) {
        if (planned + pins.tapped_n < most &&
            map_thing_parse(catalogue, map, query_text(query, 0), &thing)) {
            struct map_pin *pin = pin_of(&pins, map, thing);
            pin->at =
                (struct plan_spot){(int32_t)query_int(query, 1), (int32_t)query_int(query, 2)};
            pin->is_tapped = true;
            pins.tapped_n++;
        }
    }
    return pins;
}

/* ---- the op ---- */

struct pinning {
    char map[CONTENT_ID_SIZE], thing[CONTENT_ID_SIZE];
    bool is_off;
    int64_t x, y;
};

static bool is_permille(const json_t *value)
{
    return json_is_integer(value) && json_integer_value(value) >= 0 &&
           json_integer_value(value) <= OUTLINE_PERMILLE;
}

static bool take_pinning(const struct application *a, struct pinning *out)
{
    const json_t *x = json_object_get(a->body.json, "x"), *y = json_object_get(a->body.json, "y");
    *out = (struct pinning){
        .is_off = x == NULL && y == NULL, .x = json_integer_value(x), .y = json_integer_value(y)};
    return take_text(a->body.json, "map", out->map, sizeof out->map) &&
           take_text(a->body.json, "thing", out->thing, sizeof out->thing) &&
           (out->is_off || (is_permille(x) && is_permille(y)));
}

static bool signer_may(struct application *a)
{
    struct member member;
    return a->context->member == NULL ||
           (right_signer(a, &member) &&
            (member.station[0] == '\0' || str_equal(member.station, a->body.station)) &&
            member_may(member.role, RIGHT_EDIT, &(struct right_matter){.is_of_station = true}));
}

static enum reason reason_against(struct application *a)
{
    const struct catalogue *catalogue = store_catalogue_locked(a->store);
    struct pinning pinning;
    struct map_thing thing;
    struct arena arena = {0};
    if (!take_pinning(a, &pinning)) {
        return REASON_BAD_BODY;
    }
    if (!signer_may(a)) {
        return REASON_NO_RIGHT;
    }
    const struct map *map =
        catalogue != NULL ? catalogue_find_map(catalogue, a->body.station, pinning.map) : NULL;
    if (map == NULL || !map_thing_parse(catalogue, map, pinning.thing, &thing)) {
        return map == NULL ? REASON_OTHER_CONTENT : REASON_UNKNOWN_BUILDING;
    }
    struct map_pins pins = map_pins_of(a->store, catalogue, map, &arena);
    const struct map_pin *pin = map_pins_find(pins, thing);
    bool is_full =
        !pinning.is_off && pins.tapped_n >= MAP_PINS_MAX && (pin == NULL || !pin->is_tapped);
    arena_fini(&arena);
    return is_full ? REASON_NOT_ALLOWED_NOW : REASON_NONE;
}

static void judge(struct application *a)
{
    verdict_set_by_hub(a, reason_against(a));
}

static void effect(struct application *a)
{
    struct pinning pinning;
    if (!is_hub(a->store) || !take_pinning(a, &pinning)) {
        return;
    }
    db_run(a->store->db, "DELETE FROM map_pin WHERE map = ?1 AND thing = ?2", "ss", pinning.map,
           pinning.thing);
    if (!pinning.is_off) {
        db_run(a->store->db, "INSERT INTO map_pin(map, thing, x, y) VALUES(?1, ?2, ?3, ?4)", "ssii",
               pinning.map, pinning.thing, pinning.x, pinning.y);
    }
}

static const struct op_row ops[] = {
    {OP_MAP_PIN, BY_STAFF, "by station", judge, effect},
    {0},
};
static const struct derived_row derived[] = {
    {"map_pin", "map, thing, x, y"},
    {0},
};
const struct mechanism mechanism_map = {.ops = ops, .derived = derived, .ledger = &map_ledger};
