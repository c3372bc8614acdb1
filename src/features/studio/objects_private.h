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
/* Returns why the staff member may not edit this kind of object or, with `is_shared`, one that all
 * stations share. Returns NULL if editing is allowed. */
const char *objects_refuse(const struct studio *studio, enum content_kind kind, bool is_shared,
                           enum lang lang);
bool objects_is_shared(enum content_kind kind, const json_t *object);
/* Returns whether the draft already has this content error, before the change that is being
 * tried. */
bool objects_has_error(const struct studio *studio, const struct content_problem *problem,
                       enum lang lang);
/* Returns a message if these edits are too large for one publication, or else NULL. */
const char *objects_refuse_size(const struct studio *studio, const json_t *after,
                                const json_t *edits, enum lang lang, struct arena *arena);
/* Makes the content `after` the draft, and takes ownership of it. Returns false while the draft is
 * being published. */
bool objects_step(struct studio *studio, json_t *after, enum lang lang);

/* ---- affected.c ---- */

/* Returns the sentences of objects_affected that say which bookings and waiting lists the draft
 * affects. */
struct object_sentences affected_bookings(const struct studio *studio, enum lang lang,
                                          struct arena *arena);

/* ---- object_advice.c ---- */

enum { OBJECT_ADVICE_MAX = 20 };
/* Fills in the warnings about the object as it is in `after`, and returns their number. `earlier`
 * is its previous version in the draft, the original that it was copied from, or NULL. */
size_t objects_advise(const struct wording *wording, const json_t *after, const struct thing *thing,
                      const json_t *earlier, struct object_problem out[OBJECT_ADVICE_MAX]);

/* ---- object_names.c ---- */

/* Gives a new object its id, and its stock group or queue letter. */
void objects_name_new(const struct studio *studio, enum content_kind kind, json_t *object);

/* ---- object_release.c ---- */

/* Removes the id of the `retired` object from the lists and optional fields of other objects in the
 * content `after`, where they can do without it. */
void objects_release(const struct wording *wording, json_t *after, const struct thing *retired);

/* ---- object_tiles.c ---- */

/* The draft's non-seasonal home menu for each kind of visitor, or NULL. Finding a menu scans all
 * the content, so code that lists many objects looks the menus up once. */
struct object_menus {
    const json_t *of[VISITOR_COUNT];
};
struct object_menus objects_find_menus(const struct studio *studio);
/* Returns a bit mask with 1 << enum visitor set for each of `menus` that has a tile for the
 * object. */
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
