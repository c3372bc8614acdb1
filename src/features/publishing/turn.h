/* Applies the beginning or the end of a publication (a "turn") to a copy of the content. With a
 * store this is the real change, in which the guards apply. Without one it is a forecast. */
#ifndef FEATURES_PUBLISHING_TURN_H
#define FEATURES_PUBLISHING_TURN_H

#include "core/content/diff/edit.h"
#include "features/publishing/outcome.h"
#include "features/publishing/publication_row.h"

struct turning {
    const struct mechanism *const *features;
    struct store *store; /* NULL for a forecast */
    day_number today;
    /* the result of guard_has_dates: the op writes timelines */
    bool has_dates;
    /* the result of guard_merges: edits are merged instead of replacing whole values */
    bool merges;
    /* The op's verdict predates the rules version RULES_SEPARATE_PLANS. */
    bool rebases_all;
    /* The op's verdict predates the rules version RULES_EXACT_ENDS. */
    bool is_inexact;
    /* the outcome with which this op has just accepted the publication's edits, or NULL */
    const struct edit_outcome *accepted;
};

/* Begins the publication `row`, and returns the new content, which the caller owns. The row's edits
 * are replaced by what they really changed. `others` has the publications in force and the planned
 * ones. A programme that one of them has retired gets the edits too, so that it is up to date when
 * it returns. */
json_t *turn_begin(struct turning turning, struct publication_row *row,
                   struct publication_rows others, const json_t *in_force);
/* Returns whether turn_begin needs the publications already in force among `others` to begin this
 * one. */
bool turn_begin_reads_settled(const struct publication_row *row);
/* Like turn_begin, for the end of the publication. The other publications may take over some of its
 * edits. */
json_t *turn_end(struct turning turning, struct publication_row *row,
                 struct publication_rows others, const json_t *in_force);

/* Returns the publication that begins or ends next, or NULL. As at the hub, ends come before starts
 * at the same instant, and otherwise the order of `rows` decides. */
struct publication_row *turn_find_next(struct publication_rows rows);
instant turn_find_time(const struct publication_row *row);
/* Forecasts the beginning or end of one publication, without a store, and returns the new
 * content. */
json_t *turn_foresee(const struct mechanism *const *features, struct publication_row *row,
                     struct publication_rows rows, const json_t *in_force, day_number today);
/* Like turn_foresee, but with the given rules. */
json_t *turn_foresee_as(struct turning turning, struct publication_row *row,
                        struct publication_rows rows, const json_t *in_force);

#endif
