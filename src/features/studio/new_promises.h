/* The promises that a new object makes to residents, including those that its editor never typed.
 */
#ifndef FEATURES_STUDIO_NEW_PROMISES_H
#define FEATURES_STUDIO_NEW_PROMISES_H

#include "core/content/catalogue/catalogue.h"
#include "core/content/diff/words.h"

/* Returns `line` followed by the promises, if the edit adds an object. `station` may be NULL. */
const char *new_promises_append(const struct wording *wording, const struct station *station,
                                const struct edit *edit, const char *line);
/* Returns one sentence with the booking rules of the event that the edit adds, or NULL. */
const char *new_promises_say_booking(const struct wording *wording, const struct edit *edit,
                                     bool has_phones);

#endif
