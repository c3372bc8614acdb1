/* Checks that hold for every change that a content publication makes, also when it begins on a
 * later day, ends or is taken back: nothing may become less private (core/content/diff/privacy.h).
 * A new publication is also refused if a photo's image file is missing. The hub remembers how
 * private each published object and form question was, so that removing one and adding it again
 * cannot make it less private. */
#ifndef FEATURES_PUBLISHING_GUARD_H
#define FEATURES_PUBLISHING_GUARD_H

#include "core/content/diff/edit.h"
#include "core/store/store.h"

struct application;

/* Returns why one of the edits, which lead from `before` to `after`, is not allowed, or
 * REASON_NONE. */
enum reason guard_judge(struct store *store, const json_t *edits, const json_t *before,
                        const json_t *after);
/* Returns those of the edits that are allowed on this copy, and adds the number of the others to
 * *left_out. The caller owns the array. */
json_t *guard_filter(struct store *store, const json_t *edits, const json_t *before, int *left_out);
/* The feature's `vet` hook. At the hub, it sets `limit` (enum guard_mark) in the verdict of each op
 * that changes content. Only an op with that mark saves removed objects of the kinds that earlier
 * releases did not save, so that older ops rebuild to the same tables. The op's body cannot carry
 * the mark, because an older kiosk may have written it. */
void guard_vet(struct application *a);
enum guard_mark {
    GUARD_KEEPS_DATES = 2, /* The op also writes timelines (timeline.h). */
    GUARD_MERGES,          /* The op also merges its edits (outcome.h). */
    /* Like GUARD_MERGES, but the hub has accepted only some of the op's edits. */
    GUARD_IN_PART,
};
bool guard_has_dates(const struct application *a);
bool guard_merges(const struct application *a);
/* Returns whether this op saves a copy of a content object of this kind when it removes one
 * (core/store/records/retired.h). */
bool guard_keeps(const struct application *a, const char *kind_word);
/* At the hub: saves the object that is being removed from `before` as retired, if guard_keeps says
 * so. */
void guard_keep_retired(struct application *a, const struct thing *thing, const json_t *before);
/* At the hub: records how private the edited object is in `before` and `after`, and saves it if it
 * is removed (core/store/records/retired.h). */
void guard_remember(struct application *a, const struct thing *thing, const json_t *before,
                    const json_t *after);

/* Returns the privacy that the hub has recorded for all objects; a kiosk has none. The caller owns
 * the result. */
json_t *guard_read_marks(struct store *store);
/* Returns one object's entry in the result of guard_read_marks, or NULL. */
const json_t *guard_find_marks(const json_t *all, const struct thing *thing);

#endif
