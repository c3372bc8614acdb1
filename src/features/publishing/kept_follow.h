/* Updates the saved content of a programme when its planned stop begins. The record of a stopped
 * programme keeps the pieces of content that were removed, such as menu tiles
 * (service/setup/stopping/kept.h). A stop planned for a later day saves them in advance, so they
 * may be outdated by then. */
#ifndef FEATURES_PUBLISHING_KEPT_FOLLOW_H
#define FEATURES_PUBLISHING_KEPT_FOLLOW_H

#include "core/content/diff/copy.h"
#include "features/publishing/publication_row.h"

/* Returns the id or name that identifies an entry of a JSON list, or "" if only its position
 * does. */
const char *kept_name_entry(const json_t *entry);
/* Returns the index of the entry with this name, or the length of the list if there is none. */
size_t kept_find_entry(const json_t *list, const char *name);

/* Updates the saved content of a stopped programme in `after` with the changes published since the
 * stop was drafted, except temporary ones. `row` is the publication that turned `before` into
 * `after`. */
void kept_follow(const struct publication_row *row, struct publication_rows others,
                 const json_t *before, json_t *after);

#endif
