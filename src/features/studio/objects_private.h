/* The parts that the files behind objects.h share. Private to studio/. */
#ifndef FEATURES_STUDIO_OBJECTS_PRIVATE_H
#define FEATURES_STUDIO_OBJECTS_PRIVATE_H

#include "core/content/diff/editable.h"
#include "core/content/diff/words.h"
#include "core/i18n/text.h"
#include "features/studio/objects.h"
#include "features/studio/state.h"

/* ---- objects.c ---- */

/* Returns the draft's object with this id, or NULL, and sets *thing to it. A form for staff only is
 * found as a request form. */
const json_t *objects_locate(const struct studio *studio, enum content_kind kind, const char *id,
                             struct thing *thing);
/* Returns why the member may not edit this kind, or an object of it that all stations share; NULL
 * if the member may. */
const char *objects_refuse(const struct studio *studio, enum content_kind kind, bool is_shared,
                           enum lang lang);
bool objects_is_shared(enum content_kind kind, const json_t *object);
/* Whether the draft has this error already. */
bool objects_has_error(const struct studio *studio, const struct content_problem *problem,
                       enum lang lang);
/* Returns why one publication cannot carry these edits, or NULL if it can. */
const char *objects_refuse_size(const struct studio *studio, const json_t *after,
                                const json_t *edits, enum lang lang, struct arena *arena);
/* Makes this copy, which is taken, the draft. Returns false while the draft is being published. */
bool objects_step(struct studio *studio, json_t *after, enum lang lang);

/* ---- affected.c ---- */

/* The sentences of objects_affected that are about bookings and waiting lists. */
struct object_sentences affected_bookings(const struct studio *studio, enum lang lang,
                                          struct arena *arena);

/* ---- object_advice.c ---- */

enum { OBJECT_ADVICE_MAX = 20 };
/* Fills in the warnings about the object as it is in `after`, and returns their number. `earlier`
 * is its version in the draft, its model, or NULL. */
size_t objects_advise(const struct wording *wording, const json_t *after, const struct thing *thing,
                      const json_t *earlier, struct object_problem out[OBJECT_ADVICE_MAX]);

/* ---- object_names.c ---- */

/* Gives a new object its id, and its stock group or queue letter. */
void objects_name_new(const struct studio *studio, enum content_kind kind, json_t *object);

/* ---- object_release.c ---- */

/* Takes the retired thing out of the lists and optional keys in `after` that only mention it. */
void objects_release(const struct wording *wording, json_t *after, const struct thing *retired);

/* ---- object_tiles.c ---- */

/* The draft's usual menu for each kind of visitor, or NULL. Finding one reads all the content, so a
 * list of objects does it only once. */
struct object_menus {
    const json_t *of[VISITOR_COUNT];
};
struct object_menus objects_find_menus(const struct studio *studio);
/* Returns 1 << enum visitor for each of the menus that has a tile for the object. */
unsigned objects_find_homes(const struct studio *studio, const struct object_menus *menus,
                            const struct thing *thing);
/* Adds the tile for all events to each usual home screen that the new event is for, and that has
 * neither such a tile nor one for the event. Returns false if all of these homes are full. */
bool objects_add_events_tiles(const struct studio *studio, json_t *after, const struct thing *event,
                              struct arena *arena);
/* Adds a tile for the object to the usual menu of these visitors, unless it has one. Returns why
 * that cannot be done, or NULL. */
const char *objects_add_tile(const struct studio *studio, const struct wording *wording,
                             json_t *after, const struct thing *thing, enum visitor visitor,
                             struct object_place place);

#endif
