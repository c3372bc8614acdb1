/* The ledger of maps. Its paths, where MONTHS is a word of features/stats/indicators/months.h,
 * THING a key of features/stats/map/pin.h and X-Y a spot in permille:
 *
 *   map[/MONTHS/FIGURE[/MAP]]    the map in the colours of a figure
 *   …/MAP/figures                which figure
 *   …/MAP/pins[/ESTATE]          what is placed and what is not
 *   …/MAP/put/THING[/X-Y]        where it is; with `nudge` for `put` the buttons move it less far
 *
 * Private to map/. */
#ifndef FEATURES_STATS_MAP_PAGES_H
#define FEATURES_STATS_MAP_PAGES_H

#include "features/stats/indicators/pages.h"
#include "features/stats/map/pin.h"

extern const struct ledger map_ledger;

/* What the path has chosen. */
struct map_view {
    struct ledger_call *call;
    struct months months;
    const struct figure *figure;
    const struct map *map;
    struct map_pins pins;
    const char *path; /* up to MAP */
};

/* ---- pages.c ---- */
const char *map_words(const struct map_view *view, struct text text);
/* With its estate; and as short as it may be on this map. */
const char *map_thing_name(const struct map_view *view, struct map_thing thing);
const char *map_thing_label(const struct map_view *view, struct map_thing thing);
/* go: NULL, or as OUTLINE_MAP has it. */
void map_add_picture(const struct map_view *view, const char *go);
/* The gates that the plan has, and those that staff have placed but for `unless`, which may be
 * NULL. */
void map_add_gates(const struct map_view *view, const struct map_pin *unless);

/* ---- colours.c ---- */
/* The picture with its pins and legend; then, by `between`, what is to stand above the list. */
void map_show_colours(const struct map_view *view, void (*between)(const struct map_view *view));

/* ---- placing.c ---- */
/* How many buildings and estates are still to be placed. */
size_t map_count_missing(const struct map_view *view);
/* As show of a ledger. */
bool map_show_pins(const struct map_view *view, const char *estate);
bool map_show_put(const struct map_view *view, bool is_nudged, const char *key, const char *spot);

#endif
