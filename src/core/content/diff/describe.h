/* Describes the edit of an editable key (core/content/diff/editable.h) by the key's rule, with
 * labels and names and without ids. Private to words.c. */
#ifndef CORE_CONTENT_DIFF_DESCRIBE_H
#define CORE_CONTENT_DIFF_DESCRIBE_H

#include "core/content/diff/editable.h"
#include "core/content/diff/words.h"

const char *describe_edit(const struct wording *wording, const struct editable_key *key,
                          const struct edit *edit);

#endif
