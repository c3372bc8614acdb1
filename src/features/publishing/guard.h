/* Guards that hold for every change that a publication makes, also when it begins on a later day,
 * ends or is taken back: nothing becomes less private (core/content/diff/privacy.h). A new
 * publication is also refused if a photo lacks its picture. The hub remembers how private each
 * published object and question was, so that removing one and adding it again changes nothing. */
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
/* The mechanism's `vet`. The releases kept fewer kinds of retired objects, and their ops must
 * rebuild to the same tables. So the hub sets `limit` in the verdict of each op that changes
 * content, and only such an op keeps the further kinds. The body cannot say this, because an older
 * kiosk may have written it. */
void guard_vet(struct application *a);
enum guard_mark {
    GUARD_KEEPS_DATES = 2, /* The op also writes timelines (timeline.h). */
    GUARD_MERGES,          /* It also merges its edits (outcome.h). */
    GUARD_IN_PART,         /* The same, but the hub has accepted only some of its edits. */
};
bool guard_has_dates(const struct application *a);
bool guard_merges(const struct application *a);
/* Whether this op keeps a removed object of this kind (core/store/records/retired.h). */
bool guard_keeps(const struct application *a, const char *kind_word);
/* Hub: keeps the thing's object, which is being removed from this copy, if guard_keeps. */
void guard_keep_retired(struct application *a, const struct thing *thing, const json_t *before);
/* Hub: records how private the thing's object is in both copies, and keeps an object that is
 * removed (core/store/records/retired.h). */
void guard_remember(struct application *a, const struct thing *thing, const json_t *before,
                    const json_t *after);

/* Returns all that the hub remembers; at a kiosk that is nothing. The caller owns the result. */
json_t *guard_read_marks(struct store *store);
/* Returns the marks of the thing's object among them, or NULL. */
const json_t *guard_find_marks(const json_t *all, const struct thing *thing);

#endif
