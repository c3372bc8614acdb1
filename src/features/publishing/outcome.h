/* Decides which of a publication's edits are applied when no person is there to decide a clash.
 * Everything that is independent of a clash or an error is applied, and edits that belong together
 * are applied together or not at all. */
#ifndef FEATURES_PUBLISHING_OUTCOME_H
#define FEATURES_PUBLISHING_OUTCOME_H

#include "core/content/diff/edit_merge.h"
#include "core/store/store.h"

struct outcome_rules {
    const struct mechanism *const *features;
    struct store *store; /* With NULL, this is a forecast and the guards do not apply. */
    day_number today;
    enum merge_rule rule;
    /* A planned publication begins. Its timetable prevails, because visitors have booked by it, and
     * its removals take place even if the object has been corrected since. */
    bool is_start;
    bool is_inexact; /* The op was judged before RULES_EXACT_ENDS. */
};

/* It owns its JSON. */
struct edit_outcome {
    json_t *copy;     /* the content afterwards */
    json_t *accepted; /* the edits, cut down to the parts that were applied */
    json_t *leftover; /* the other edits, as leftover.h describes them */
    json_t *checked;  /* the content before, if `copy` has passed the check at once; or NULL */
};
struct edit_outcome outcome_work_out(struct outcome_rules rules, const json_t *before,
                                     const json_t *edits);
/* The same after an `earlier` outcome of the same day, which may be NULL. If that one has made the
 * same sound content of the same content, it is not checked a second time. */
struct edit_outcome outcome_work_out_again(struct outcome_rules rules, const json_t *before,
                                           const json_t *edits, const struct edit_outcome *earlier);
void outcome_fini(struct edit_outcome *outcome);

#endif
