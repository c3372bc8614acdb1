/* Changes several content objects in a staff member's draft as one undoable step, as adding a
 * ready-made programme does. As with features/studio/objects.h, the caller stores the draft
 * afterwards. */
#ifndef FEATURES_STUDIO_OBJECT_BATCH_H
#define FEATURES_STUDIO_OBJECT_BATCH_H

#include "core/content/diff/copy.h"
#include "features/studio/objects.h"

/* Returns the content with the draft applied (core/content/diff/copy.h). It is valid until the
 * draft changes. */
const json_t *objects_content(const struct studio *studio);
bool objects_has_draft(const struct studio *studio);
/* Returns the content with the draft applied, as it will be once all publications with an end date
 * have ended. The caller owns it. */
json_t *objects_read_lasting_content(const struct studio *studio);
/* Returns the draft's content after removing up to `tiles` tiles whose target has ended from each
 * home screen that is full in the content `crowded`. The caller owns the result. */
json_t *objects_make_room(const struct studio *studio, const json_t *crowded, size_t tiles);
/* Copies each changed object's new name, subtitle and icon to its tiles in `after`, unless staff
 * gave a tile its own. */
void objects_update_tiles(const struct studio *studio, json_t *after, struct arena *arena);
/* Returns whether a new object of this kind needs a tile, because no screen would lead to it
 * otherwise. */
bool objects_needs_tile(const struct studio *studio, enum content_kind kind);
enum tile_room { TILE_UNWANTED, TILE_FITS, TILE_CROWDED_OUT };
/* Returns whether a tile for the object fits on these visitors' home screen. The result is
 * TILE_UNWANTED if there is no such screen, it already has such a tile, or no tile can open the
 * object. */
enum tile_room objects_find_tile_room(const struct studio *studio, const json_t *after,
                                      const struct thing *thing, enum visitor visitor);
/* Appends a tile for the object to the usual home screen, which must have room for it. */
void objects_append_tile(const struct studio *studio, json_t *after, const struct thing *thing,
                         enum visitor visitor, struct arena *arena);
/* Returns the published content, without the draft's edits. */
const json_t *objects_published_content(const struct studio *studio);
/* Opens a second, temporary studio whose draft is the content `after`. It is never stored, and the
 * caller closes it with studio_close. */
struct studio *objects_open_trial(const struct studio *studio, struct store *store,
                                  const json_t *after);
/* Returns the sentences about affected bookings, requests, loans and queue numbers that
 * objects_affected would give if the content `after` were the draft. Changes nothing. */
struct object_sentences objects_foresee_batch(const struct studio *studio, struct store *store,
                                              const json_t *after, enum lang lang,
                                              struct arena *arena);
/* Returns the reasons why the staff member cannot make the content `after` the draft. Changes
 * nothing. */
struct object_sentences objects_try_batch(const struct studio *studio, const json_t *after,
                                          enum lang lang, struct arena *arena);
/* Makes the content `after` the draft, as one undoable step. Returns false if objects_try_batch
 * would give a reason against it. */
bool objects_put_batch(struct studio *studio, const json_t *after, enum lang lang,
                       struct arena *arena);
/* Returns a copy of `now` without outdated English: if a text's Chinese differs from `was` but its
 * English does not, the English is dropped so that screens show the Chinese. English that the draft
 * changed ahead of its Chinese stays. The arguments may be texts, objects, whole contents or NULL.
 * The caller owns the result. */
json_t *objects_drop_old_english(const json_t *published, const json_t *was, const json_t *now);

#endif
