/* Returns a readable description of an edit to an editable key (core/content/diff/editable.h). The
 * key's schema rule decides how values are shown, and labels and names are used instead of ids. */
#ifndef CORE_CONTENT_DIFF_DESCRIBE_H
#define CORE_CONTENT_DIFF_DESCRIBE_H

#include "core/content/diff/editable.h"
#include "core/content/diff/words.h"

const char *describe_edit(const struct wording *wording, const struct editable_key *key,
                          const struct edit *edit);
/* Returns a station's weekly hours as text, or "" if the value is not valid weekly hours. */
const char *describe_week(const struct wording *wording, const json_t *json);
/* Returns an icon's name in words. Only the icons that the editors offer have names of their
 * own. */
const char *describe_icon(const struct wording *wording, const char *icon);

/* One place at which two versions of a value differ, with its old and new text. The text of an
 * absent value is "". */
struct contrast {
    const char *place, *was, *now;
    struct contrast *next;
};
/* Lists every difference that an edit of any kind makes, with the old and the new text in full. */
struct contrast *describe_contrast(const struct wording *wording, const struct edit *edit);

#endif
