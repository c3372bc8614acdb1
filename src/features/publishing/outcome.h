/* Decides which of a publication's edits are applied when no person is there to resolve a conflict.
 * Everything that is independent of a conflict or an error is applied, and edits that belong
 * together are applied together or not at all. */
#ifndef FEATURES_PUBLISHING_OUTCOME_H
#define FEATURES_PUBLISHING_OUTCOME_H

#include "core/content/diff/edit_merge.h"
#include "core/store/store.h"

struct outcome_rules {
    const struct mechanism *const *features;
    /* If NULL, the outcome is only a forecast and the guards (guard.h) do not apply. */
    struct store *store;
    day_number today;
    enum merge_rule rule;
    /* A publication planned for a later time is now beginning. Its timetable wins any conflict,
     * because visitors have booked by it, and it removes objects even if they have been edited
     * since. */
    bool is_start;
    /* The op's verdict predates the rules version RULES_EXACT_ENDS, so the older behaviour
     * applies. */
    bool is_inexact;
};

/* The result of applying a publication's edits. It owns its JSON. */
struct edit_outcome {
    json_t *copy;     /* the content afterwards */
    json_t *accepted; /* the edits, cut down to the parts that were applied */
    json_t *leftover; /* the other edits, as leftover.h describes them */
    /* the content before the edits, if `copy` passed the content check at the first try; or NULL */
    json_t *checked;
};
struct edit_outcome outcome_work_out(struct outcome_rules rules, const json_t *before,
                                     const json_t *edits);
/* Like outcome_work_out, but may reuse an `earlier` outcome of the same day, which may be NULL. If
 * that one turned the same content into the same valid result, the result is not checked again. */
struct edit_outcome outcome_work_out_again(struct outcome_rules rules, const json_t *before,
                                           const json_t *edits, const struct edit_outcome *earlier);
void outcome_fini(struct edit_outcome *outcome);

#endif
