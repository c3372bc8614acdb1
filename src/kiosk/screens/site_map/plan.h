/* 小区地图, the plan around the station: which gate, where to park, where things are. Content draws
 * it (kiosk-config/demo/plans.yaml). */
#ifndef KIOSK_SCREENS_SITE_MAP_PLAN_H
#define KIOSK_SCREENS_SITE_MAP_PLAN_H

#include "kiosk/layout/chrome.h"

/* What is looked at: one kind of point, and of those perhaps one. */
struct plan_look {
    const struct ground_plan *plan; /* NULL: there is none */
    enum point_kind kind;
    const struct plan_point *point; /* NULL: none is chosen yet */
};
struct plan_look plan_look(const struct app *app);
/* Takes the plan's part off *rest: at the left of a wide window, above in a high one; where the
 * content is low it stands above that, for reading. Its points are ACT_CHOOSE. */
void plan_put_map(const struct canvas *canvas, struct box *rest, const struct plan_look *look);

/* ---- words.c ---- */
enum msg plan_kind_word(enum point_kind kind);
const char *plan_kind_icon(enum point_kind kind);
/* How to get to a point at this hour. */
struct plan_route {
    const struct plan_point *gate; /* the one to use; NULL: it has none, or none is open */
    bool is_usual;                 /* the point's own directions and corners apply */
    const char *gate_words;        /* "走东门", or "" */
    const char *line; /* the directions, and whether the usual gate is or will be shut */
};
struct plan_route plan_route(const struct canvas *canvas, const struct plan_look *look);
/* It is an amenity, and of no use now. */
bool plan_is_broken(const struct app *app, const struct plan_point *point);
/* "开着，到 22:00", or that it is broken; NULL: it is always open, or nobody knows the time. */
const char *plan_hours(const struct canvas *canvas, const struct plan_point *point);
/* What a telephone reads: a code of content's choice, or the way in plain words. */
const char *plan_code(const struct canvas *canvas, const struct plan_look *look);

/* ---- map.c ---- */
/* The picture as large as box allows, in its middle, with the points of this kind and the way to
 * the one chosen. Returns where it is. */
struct box plan_map(const struct canvas *canvas, struct box box, const struct plan_look *look);
/* How high it is when it is so wide. */
int plan_map_height(const struct ground_plan *plan, int width_px);

/* ---- for others ---- */
/* Which doors of the station are open now and until when, a line each, for who reads it from the
 * street; else which opens next. "": content names none. */
const char *plan_doors(const struct canvas *canvas);
/* The slip with the plan; false: the station has none. */
bool plan_slip(const struct app *app, struct arena *arena, struct slip_data *out);

#endif
