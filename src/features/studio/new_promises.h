/* Describes what a new content object, such as an event or a request form, promises to residents,
 * including defaults that its editor never typed. */
#ifndef FEATURES_STUDIO_NEW_PROMISES_H
#define FEATURES_STUDIO_NEW_PROMISES_H

#include "core/content/catalogue/catalogue.h"
#include "core/content/diff/words.h"

/* Returns the description `line`, followed by what the object promises to residents if the edit
 * adds one. `station` may be NULL. */
const char *new_promises_append(const struct wording *wording, const struct station *station,
                                const struct edit *edit, const char *line);
/* Returns one sentence with the booking rules of the event that the edit adds, or NULL. */
const char *new_promises_say_booking(const struct wording *wording, const struct edit *edit,
                                     bool has_phones);

#endif
