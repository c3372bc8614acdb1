/* Applies the beginning or the end of a publication to a copy of the content. With a store this is
 * the real turn, in which the guards apply. Without one it is a forecast. */
#ifndef FEATURES_PUBLISHING_TURN_H
#define FEATURES_PUBLISHING_TURN_H

#include "core/content/diff/edit.h"
#include "features/publishing/outcome.h"
#include "features/publishing/publication_row.h"

struct turning {
    const struct mechanism *const *features;
    struct store *store; /* or NULL */
    day_number today;
    bool has_dates;                      /* as guard_has_dates says */
    bool merges;                         /* as guard_merges says */
    bool rebases_all;                    /* The op was judged before RULES_SEPARATE_PLANS. */
    bool is_inexact;                     /* The op was judged before RULES_EXACT_ENDS. */
    const struct edit_outcome *accepted; /* what this op has just accepted of the row, or NULL */
};

/* Returns the new copy, which the caller owns. The row's edits become what they really did.
 * `others` has the rows in force and the planned ones. A programme that one of them has retired
 * follows the edits too, so that it returns as it should be by then. */
json_t *turn_begin(struct turning turning, struct publication_row *row,
                   struct publication_rows others, const json_t *in_force);
/* Whether turn_begin looks at the rows in force among `others`. */
bool turn_begin_reads_settled(const struct publication_row *row);
/* The same as turn_begin for the end. The others may take over some of the edits. */
json_t *turn_end(struct turning turning, struct publication_row *row,
                 struct publication_rows others, const json_t *in_force);

/* Returns the row that begins or ends next, or NULL. As at the hub, ends come first at each
 * instant, and then the rows in their order. */
struct publication_row *turn_find_next(struct publication_rows rows);
instant turn_find_time(const struct publication_row *row);
/* Begins or ends one of the rows without a store, and returns the new copy. */
json_t *turn_foresee(const struct mechanism *const *features, struct publication_row *row,
                     struct publication_rows rows, const json_t *in_force, day_number today);
/* The same by the given rules. */
json_t *turn_foresee_as(struct turning turning, struct publication_row *row,
                        struct publication_rows rows, const json_t *in_force);

#endif
