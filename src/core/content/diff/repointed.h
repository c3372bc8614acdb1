/* Recognises edits that are only consequences of other edits: those that point a station's objects
 * at its own version of a form (shared.h), and those of a replaced picture. */
#ifndef CORE_CONTENT_DIFF_REPOINTED_H
#define CORE_CONTENT_DIFF_REPOINTED_H

#include "core/content/diff/copy.h"

/* If `now` differs from `was` only by naming a station's own version of a form that one of the
 * edits creates, returns that version's id. Otherwise returns NULL. */
const char *repointed_find(const json_t *edits, const json_t *was, const json_t *now);

struct edit;
/* Returns whether `edit` adds or deletes a photo that another of the edits begins or ceases to
 * show. Staff pages then list only that other edit. Unlike edits_tell_of, this does not affect how
 * an op is applied. */
bool repointed_is_photo(const json_t *edits, const struct edit *edit);
/* Returns whether repointed_find or repointed_is_photo could find another edit to be a consequence
 * of this one. */
bool repointed_may_lead(const struct edit *edit);

#endif
