/* Updates the saved content of a programme when its planned stop begins. The record of a stopped
 * programme keeps what was removed (service/setup/stopping/kept.h). A stop for a later day writes
 * those pieces in advance, so they are brought up to date when it begins. */
#ifndef FEATURES_PUBLISHING_KEPT_FOLLOW_H
#define FEATURES_PUBLISHING_KEPT_FOLLOW_H

#include "core/content/diff/copy.h"
#include "features/publishing/publication_row.h"

/* Returns what identifies an entry of a list, or "" if only its place does. */
const char *kept_name_entry(const json_t *entry);
/* Returns the length of the list if it has no such entry. */
size_t kept_find_entry(const json_t *list, const char *name);

/* The row has made `after` of `before`. Its pieces in `after` get the changes that were published
 * since it was drafted, except those that have a last day. */
void kept_follow(const struct publication_row *row, struct publication_rows others,
                 const json_t *before, json_t *after);

#endif
