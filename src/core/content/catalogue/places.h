/* The places around a station: estates, roads and its plan. Part of catalogue.h, whose rules hold.
 */
#ifndef CORE_CONTENT_CATALOGUE_PLACES_H
#define CORE_CONTENT_CATALOGUE_PLACES_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "core/content/catalogue/text.h"
#include "core/domain/content.h"

#define X(name, word) POINT_##name,
enum point_kind { PLAN_POINT_LIST(X) POINT_KIND_COUNT };
#undef X

/* Buildings first … last, all alike; rooms are FLOOR then two digits, 101 … */
struct building_run {
    int32_t first, last, units, floors, rooms; /* rooms per floor and unit */
    /* The station has not counted units, floors and rooms, so all three are 0 and visitors type
     * their own. */
    bool has_typed_doors;
};
/* The numbers that are offered for such a building where nothing can be typed. */
enum { TYPED_DOORS_UNITS = 9, TYPED_DOORS_FLOORS = 18, TYPED_DOORS_ROOMS = 4 };
enum { BUILDING_UNITS_MAX = 99, BUILDING_FLOORS_MAX = 60, BUILDING_ROOMS_MAX = 40 };

/* The name of a building that people do not call by its number (building.h). */
struct building_label {
    int32_t number;
    struct text name;
};

struct estate {
    const char *id, *station, *grid;
    struct text name;
    const struct building_run *buildings;
    size_t buildings_len;
    const struct building_label *labels;
    size_t labels_len;
};

struct landmark {
    const char *id, *grid;
    struct text name;
    const char *crossing; /* the road that crosses there, or "" */
};

struct road {
    const char *id, *station;
    struct text name;
    const struct landmark *landmarks; /* at least one */
    size_t landmarks_len;
};

/* Places on a plan are permille of the picture's width and height. */
struct plan_spot {
    int32_t x, y;
};

struct plan_point {
    const char *id;
    enum point_kind kind;
    int32_t number;   /* of a building; 0: it has a name only */
    struct text name; /* a building with a number may have none */
    struct text line; /* what to know there */
    struct plan_spot at;
    const char *gate;            /* of a building: the point where one goes in, or "" */
    const char *instead;         /* of a gate: the one to use while it is shut, or "" */
    const struct plan_spot *way; /* the corners between that gate and the building */
    size_t way_len;
    int32_t opens_s, closes_s; /* seconds of the day; equal: always open */
    const char *code;          /* what a telephone reads instead of the words, or "" */
};

/* 小区地图 */
struct ground_plan {
    const char *id, *station;
    struct text name, found_by;
    const char *grid;    /* of what is reported at its points, or "" */
    const char *picture; /* its hash (core/store/ops/parts.h), or "" */
    int32_t width, height;
    const struct plan_point *points;
    size_t points_len;
};

#endif
