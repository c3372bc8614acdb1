/* Describes the edit of an editable key (core/content/diff/editable.h) by the key's rule, with
 * labels and names and without ids. */
#ifndef CORE_CONTENT_DIFF_DESCRIBE_H
#define CORE_CONTENT_DIFF_DESCRIBE_H

#include "core/content/diff/editable.h"
#include "core/content/diff/words.h"

const char *describe_edit(const struct wording *wording, const struct editable_key *key,
                          const struct edit *edit);
/* Returns "" if the value is not a station's week. */
const char *describe_week(const struct wording *wording, const json_t *json);
/* Only the icons that the editors offer have names of their own. */
const char *describe_icon(const struct wording *wording, const char *icon);

/* One place at which two values differ. A value that is absent is "". */
struct contrast {
    const char *place, *was, *now;
    struct contrast *next;
};
/* Lists all that an edit of any thing changes, with its texts in full. */
struct contrast *describe_contrast(const struct wording *wording, const struct edit *edit);

#endif
