/* Guards that hold for every change that a publication makes, also when it begins on a later day,
 * ends or is taken back: nothing becomes less private (core/content/diff/privacy.h). A new
 * publication is also refused if a photo lacks its picture. The hub remembers how private each
 * published object and question was, so that removing one and adding it again changes nothing. */
#ifndef FEATURES_PUBLISHING_GUARD_H
#define FEATURES_PUBLISHING_GUARD_H

#include "core/content/diff/edit.h"
#include "core/store/store.h"

/* Returns why one of the edits, which lead from `before` to `after`, is not allowed, or
 * REASON_NONE. */
enum reason guard_judge(struct store *store, const json_t *edits, const json_t *before,
                        const json_t *after);
/* Returns those of the edits that are allowed on this copy, and adds the number of the others to
 * *left_out. The caller owns the array. */
json_t *guard_filter(struct store *store, const json_t *edits, const json_t *before, int *left_out);
/* Hub: keeps the thing's object, which is being removed from this copy. */
void guard_keep_retired(struct store *store, const struct thing *thing, const json_t *before);
/* Hub: records how private the thing's object is in both copies, and keeps an object that is
 * removed (core/store/retired.h). */
void guard_remember(struct store *store, const struct thing *thing, const json_t *before,
                    const json_t *after);

/* Returns all that the hub remembers; at a kiosk that is nothing. The caller owns the result. */
json_t *guard_read_marks(struct store *store);
/* Returns the marks of the thing's object among them, or NULL. */
const json_t *guard_find_marks(const json_t *all, const struct thing *thing);

#endif
