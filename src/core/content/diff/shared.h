/* How one station does without a form that all stations share, or gets its own version of it. The
 * shared form is never changed by this, so other stations and earlier requests keep it. These
 * functions work on a copy of the station's content (copy.h). */
#ifndef CORE_CONTENT_DIFF_SHARED_H
#define CORE_CONTENT_DIFF_SHARED_H

#include "core/content/diff/copy.h"

/* Returns the shared form with this id, which may be one for staff only, or NULL. */
const json_t *shared_find(const json_t *copy, const char *id);

bool shared_is_declined(const json_t *copy, const char *station, const char *id);
/* Changes only the station's `declines`. The caller sees to the tiles that lead to the form. */
void shared_set_declined(json_t *copy, const char *station, const char *id, bool is_declined);

/* Returns the id of the station's own version, or NULL. It is valid until that object changes. */
const char *shared_find_own(const json_t *copy, const char *station, const char *id);
/* The same, but it first makes that version if there is none. The station's tiles and other objects
 * then name it. Returns NULL if there is no such shared form. */
const char *shared_make_own(const struct mechanism *const *features, json_t *copy,
                            const char *station, const char *id);
/* Two editors may each make that version. Returns the edits, in which making one that the copy has
 * by now is replaced by the changes to the shared form's fields. The caller owns them. */
json_t *shared_rebase_edits(const struct mechanism *const *features, const json_t *copy,
                            const json_t *edits);

#endif
