/* What stands where on a map (features/stats/indicators/content.h): what its plan places, and what
 * staff have tapped onto it with the op map_pin {station, map, thing, x, y}, or taken off again
 * with one that has neither x nor y. Only the hub keeps pins. Nothing of them is personal. On the
 * store's thread.
 */
#ifndef FEATURES_STATS_MAP_PIN_H
#define FEATURES_STATS_MAP_PIN_H

#include "core/content/catalogue/places.h"
#include "core/store/store.h"
#include "features/stats/indicators/content.h"

enum { MAP_PINS_MAX = 300 }; /* that staff put on one map */

#define MAP_GATE_LIST(X) X("main") X("east") X("south") X("west") X("north") X("back")

/* What can be pinned. Its key is ESTATE, ESTATE.NUMBER or ESTATE.GATE. */
struct map_thing {
    const struct estate *estate;
    int32_t building; /* 0: it is none */
    const char *gate; /* a word of MAP_GATE_LIST; NULL: it is none */
};
/* False: the map has no such thing, by the content in force. */
bool map_thing_parse(const struct catalogue *catalogue, const struct map *map, const char *key,
                     struct map_thing *out);
const char *map_thing_key(struct map_thing thing, struct arena *arena);

struct map_pin {
    struct map_thing thing;
    struct plan_spot at;
    bool is_planned; /* the plan has it, here or elsewhere */
    bool is_tapped;
};
struct map_pins {
    struct map_pin *all; /* by estate as the map lists them, then by number; gates last */
    size_t n;
    size_t tapped_n;
};
/* In the arena. A plan's buildings are those of the map's first estate. */
struct map_pins map_pins_of(struct store *store, const struct catalogue *catalogue,
                            const struct map *map, struct arena *arena);
/* NULL: it is not placed. */
struct map_pin *map_pins_find(struct map_pins pins, struct map_thing thing);
/* NULL: its picture is a photo's. */
const struct ground_plan *map_plan(const struct catalogue *catalogue, const struct map *map);

#endif
