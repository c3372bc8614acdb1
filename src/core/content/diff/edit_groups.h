/* Finds the edits that make sense only together, such as a new page and its tile. */
#ifndef CORE_CONTENT_DIFF_EDIT_GROUPS_H
#define CORE_CONTENT_DIFF_EDIT_GROUPS_H

#include "core/content/diff/edit.h"

/* Returns for each edit the index of the first edit of its group, in the arena. */
const size_t *edits_find_groups(const json_t *edits, struct arena *arena);

#endif
