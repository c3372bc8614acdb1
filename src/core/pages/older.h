/* Terminals of the release before know neither tables nor maps, and would show each of their parts
 * as a note. Private to this folder. */
#ifndef CORE_PAGES_OLDER_H
#define CORE_PAGES_OLDER_H

#include "base/arena.h"
#include "core/pages/outline.h"

/* Makes a row of each row of a table, and leaves maps out, in place. Returns how many parts are
 * left. */
size_t older_parts(struct outline_part *parts, size_t n, struct arena *arena);

#endif
