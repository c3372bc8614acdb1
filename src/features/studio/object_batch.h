/* Changing several objects of a member's draft in one step, as a ready-made programme does. As with
 * features/studio/objects.h, the caller keeps the draft afterwards. */
#ifndef FEATURES_STUDIO_OBJECT_BATCH_H
#define FEATURES_STUDIO_OBJECT_BATCH_H

#include "core/content/diff/copy.h"
#include "features/studio/objects.h"

/* The content with the draft (core/content/diff/copy.h). It is valid until the draft changes. */
const json_t *objects_content(const struct studio *studio);
bool objects_has_draft(const struct studio *studio);
/* The same after the ends of all dated publications. The caller owns it. */
json_t *objects_read_lasting_content(const struct studio *studio);
/* Returns the content with the draft, less up to so many ended tiles on each home screen that is
 * full in the copy `crowded`. The caller owns it. */
json_t *objects_make_room(const struct studio *studio, const json_t *crowded, size_t tiles);
/* The tiles of each changed object get its new name, line and icon, unless staff gave them their
 * own. */
void objects_update_tiles(const struct studio *studio, json_t *after, struct arena *arena);
/* Whether no screen would lead to a new object of this kind. */
bool objects_needs_tile(const struct studio *studio, enum content_kind kind);
enum tile_room { TILE_UNWANTED, TILE_FITS, TILE_CROWDED_OUT };
/* A tile is unwanted if there is no such home screen, it has one already, or none can open the
 * object. */
enum tile_room objects_find_tile_room(const struct studio *studio, const json_t *after,
                                      const struct thing *thing, enum visitor visitor);
/* Adds a tile that fits to the end of the usual home screen. */
void objects_append_tile(const struct studio *studio, json_t *after, const struct thing *thing,
                         enum visitor visitor, struct arena *arena);
/* The content without the draft. */
const json_t *objects_published_content(const struct studio *studio);
/* Opens a second studio whose draft is this copy, and which is never stored. The caller closes it
 * with studio_close. */
struct studio *objects_open_trial(const struct studio *studio, struct store *store,
                                  const json_t *after);
/* Says what objects_affected would say if this copy were the draft, and changes nothing. */
struct object_sentences objects_foresee_batch(const struct studio *studio, struct store *store,
                                              const json_t *after, enum lang lang,
                                              struct arena *arena);
/* Says why the member cannot make this copy the draft, and changes nothing. */
struct object_sentences objects_try_batch(const struct studio *studio, const json_t *after,
                                          enum lang lang, struct arena *arena);
/* Makes the copy one step of the draft. Returns false if there is such a reason. */
bool objects_put_batch(struct studio *studio, const json_t *after, enum lang lang,
                       struct arena *arena);
/* Returns `now` without the English of each text whose Chinese alone differs from `was`, so that
 * screens show the Chinese. English that the draft has changed ahead of its Chinese stays. The
 * three may be texts, objects or whole copies, or NULL. The caller owns the result. */
json_t *objects_drop_old_english(const json_t *published, const json_t *was, const json_t *now);

#endif
