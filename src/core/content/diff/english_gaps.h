/* Finds the texts of a changed object that residents who read English will see in Chinese. */
#ifndef CORE_CONTENT_DIFF_ENGLISH_GAPS_H
#define CORE_CONTENT_DIFF_ENGLISH_GAPS_H

#include "core/content/diff/words.h"

/* Warnings about missing English. Each is a sentence that names the object and the texts' labels,
 * or NULL. */
struct english_gaps {
    const char *lost; /* the texts that lost their English when the Chinese was changed */
    /* The new texts that have no English. They are not reported for an object that has no English
     * name. */
    const char *missing;
};

/* Compares two versions of an object, and returns the warnings about its missing English. `name` is
 * the object's "KIND/ID". `was` is NULL for a new object. */
struct english_gaps english_gaps_find(const struct wording *wording, const char *name,
                                      const json_t *was, const json_t *now);

#endif
