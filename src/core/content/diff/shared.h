/* Lets one station decline a form that all stations share, or make its own version of it. The
 * shared form is never changed by this, so other stations and earlier requests keep it. These
 * functions work on a working copy of the station's content (copy.h). */
#ifndef CORE_CONTENT_DIFF_SHARED_H
#define CORE_CONTENT_DIFF_SHARED_H

#include "core/content/diff/copy.h"

/* Returns the form with this id that all stations share, or NULL. Forms that only staff fill in are
 * found too. */
const json_t *shared_find(const json_t *copy, const char *id);

bool shared_is_declined(const json_t *copy, const char *station, const char *id);
/* Adds a shared form to the station's `declines`, or removes it. The caller must update the tiles
 * that lead to the form. */
void shared_set_declined(json_t *copy, const char *station, const char *id, bool is_declined);

/* Returns the id of the station's own version of a shared form, or NULL. The id is valid until that
 * object changes. */
const char *shared_find_own(const json_t *copy, const char *station, const char *id);
/* Like shared_find_own, but creates the station's own version if there is none. The station's tiles
 * and other objects then name that version. Returns NULL if there is no such shared form. */
const char *shared_make_own(const struct mechanism *const *features, json_t *copy,
                            const char *station, const char *id);
/* Handles two editors who each create the station's own version of a shared form. Returns the
 * edits, in which creating a version that the copy already has is replaced by the changes that it
 * made to the shared form's fields. The caller owns the result. */
json_t *shared_rebase_edits(const struct mechanism *const *features, const json_t *copy,
                            const json_t *edits);

#endif
