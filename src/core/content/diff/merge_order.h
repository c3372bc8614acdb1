/* Matches the entries of three versions of a list, and merges their order. Private to merge.c. */
#ifndef CORE_CONTENT_DIFF_MERGE_ORDER_H
#define CORE_CONTENT_DIFF_MERGE_ORDER_H

#include "base/arena.h"
#include "core/content/diff/merge.h"

struct merge_entry {
    struct merge_versions of;
    /* True if a version was matched only by its position, and so may be a different entry. */
    bool is_guessed;
};

/* Lists in `*out` every entry that any version has, in the merged order, and returns their number.
 * Without a clash, that order does not depend on which side is `mine`. The entries are in the
 * arena. */
size_t merge_order_entries(struct merge *merge, struct merge_versions lists, struct arena *arena,
                           struct merge_entry **out);

#endif
