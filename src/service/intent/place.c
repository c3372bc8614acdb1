/* Places as the spots of sightings: road/ROAD/LANDMARK/SIDE, estate/ESTATE/BUILDING[/UNIT],
 * plan/STATION/POINT.
 */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/str.h"
#include "service/intent/draft.h"

const struct plan_point *place_point(const struct draft_place *place,
                                     const struct catalogue *catalogue)
{
    const struct ground_plan *plan =
        place->way == PLACE_WAY_PLAN ? catalogue_find_plan(catalogue, place->station) : NULL;
    return plan ? plan_find_point(plan, place->point) : NULL;
}

void place_to_spot(const struct draft_place *place, char out[SPOT_SIZE])
{
    if (place->way == PLACE_WAY_STREET) {
        snprintf(out, SPOT_SIZE, "road/%.40s/%.40s/%.7s", place->road, place->landmark,
                 place->side);
    } else if (place->way == PLACE_WAY_PLAN) {
        snprintf(out, SPOT_SIZE, "plan/%s/%.40s", place->station, place->point);
    } else if (place->unit != 0) {
        (void)snprintf(out, SPOT_SIZE, "estate/%.40s/%d/%d", place->estate, (int)place->building,
                       (int)place->unit);
    } else {
        snprintf(out, SPOT_SIZE, "estate/%.40s/%d", place->estate, (int)place->building);
    }
}

bool place_from_spot(const char *spot, struct draft_place *out)
{
    char way[SPOT_SIZE];
    char *whole = str_copy(way, sizeof way, spot) ? strchr(way, '/') : NULL;
    char *part = whole ? strchr(whole + 1, '/') : NULL;
    int64_t building = 0, unit = 0;
    if (!part) {
        return false;
    }
    *whole++ = *part++ = '\0';
    char *detail = strchr(part, '/');
    if (detail) {
        *detail++ = '\0';
    }
    *out = (struct draft_place){.way = PLACE_WAY_HOME};
    if (str_equal(way, "road")) {
        out->way = PLACE_WAY_STREET;
        (void)str_copy(out->side, sizeof out->side, detail ? detail : "");
        return str_copy(out->road, sizeof out->road, whole) &&
               str_copy(out->landmark, sizeof out->landmark, part);
    }
    if (str_equal(way, "plan")) {
        out->way = PLACE_WAY_PLAN;
        return str_copy(out->station, sizeof out->station, whole) &&
               str_copy(out->point, sizeof out->point, part);
    }
    bool is_good = str_equal(way, "estate") && str_to_int(part, 1, INT16_MAX, &building) &&
                   (!detail || str_to_int(detail, 1, INT16_MAX, &unit));
    out->unit = (int32_t)unit;
    out->building = (int32_t)building;
    return is_good && str_copy(out->estate, sizeof out->estate, whole);
}

/* Along its road; -1: content has it no more. */
static int landmark_index(const struct draft_place *place, const struct catalogue *catalogue)
{
    const struct road *road = catalogue_find_road(catalogue, place->road);
    for (size_t i = 0; road && i < road->landmarks_len; i++) {
        if (str_equal(road->landmarks[i].id, place->landmark)) {
            return (int)i;
        }
    }
    return -1;
}

bool place_is_near(const struct draft_place *a, const struct draft_place *b,
                   const struct catalogue *catalogue)
{
    enum { NEAR_PERMILLE = 125 };
    if (a->way != b->way) {
        return false;
    }
    if (a->way == PLACE_WAY_STREET) {
        int i = landmark_index(a, catalogue), k = landmark_index(b, catalogue);
        return str_equal(a->road, b->road) && i >= 0 && k >= 0 && abs(i - k) <= 1;
    }
    if (a->way == PLACE_WAY_PLAN) {
        const struct plan_point *p = place_point(a, catalogue), *q = place_point(b, catalogue);
        return p && q && abs(p->at.x - q->at.x) <= NEAR_PERMILLE &&
               abs(p->at.y - q->at.y) <= NEAR_PERMILLE;
    }
    if (a->unit != 0 && b->unit != 0 && (a->unit != b->unit || a->building != b->building)) {
        return false; /* Each entrance has its own stairs. */
    }
    return str_equal(a->estate, b->estate) && abs(a->building - b->building) <= 1;
}

bool place_is_public(const struct draft_place *place)
{
    return place->way == PLACE_WAY_STREET && place->words[0] == '\0';
}
