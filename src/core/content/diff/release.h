/* Removes the things that exist only to lead to a content object when that object is retired: its
 * tiles, its moved sessions, notices of its sessions alone, search words and links of pages.
 * Anything else that refers to it needs a person's decision, and remains an error. */
#ifndef CORE_CONTENT_DIFF_RELEASE_H
#define CORE_CONTENT_DIFF_RELEASE_H

#include "core/content/diff/edit.h"

/* Removes those things from `after` for each object that `before` has and `after` has not. */
void release_references(const struct mechanism *const *features, const json_t *before,
                        json_t *after, day_number today);
/* Appends the edits that do the same for the objects which `edits` remove from `before`. That finds
 * the tiles of other stations, and those that were added later. Nothing is appended if the content
 * would have an error anyway. */
void release_extend(const struct mechanism *const *features, const json_t *before, json_t *edits,
                    day_number today);
/* Makes those further edits in `after`, and returns all the edits that lead to it. */
json_t *release_complete(const struct mechanism *const *features, const json_t *before,
                         json_t *after, day_number today);

#endif
