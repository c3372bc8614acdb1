/* Removes the things that exist only to lead to a content object when that object is retired: its
 * tiles, its moved sessions, notices of its sessions alone, search words and links of pages.
 * Anything else that refers to it needs a person's decision, and remains an error. */
#ifndef CORE_CONTENT_DIFF_RELEASE_H
#define CORE_CONTENT_DIFF_RELEASE_H

#include "core/content/diff/edit.h"

/* Removes from `after` the tiles, notices and links that only lead to an object which `before` has
 * and `after` has not. */
void release_references(const struct mechanism *const *features, const json_t *before,
                        json_t *after, day_number today);
/* Appends to `edits` the further edits that remove the tiles, notices and links which lead to
 * objects that `edits` remove from `before`. That includes other stations' tiles, and tiles added
 * since the edits were made. Nothing is appended if the content would have an error anyway. */
void release_extend(const struct mechanism *const *features, const json_t *before, json_t *edits,
                    day_number today);
/* Applies to `after` the further edits that release_extend finds, and returns all edits that lead
 * from `before` to it. */
json_t *release_complete(const struct mechanism *const *features, const json_t *before,
                         json_t *after, day_number today);

#endif
