/* Lets a form save only the fields that the staff member has changed. The form carries the values
 * that it began with, and is merged with those that a colleague has saved since
 * (core/content/diff/merge.h). Values are JSON objects with a key for each field that is not
 * empty. */
#ifndef HUB_WEB_FORMS_CHANGED_H
#define HUB_WEB_FORMS_CHANGED_H

#include <jansson.h>

#include "base/arena.h"

/* The hidden field with the values that the form began with. A form's draft keeps it. */
#define CHANGED_SEEN "f._seen"

/* Returns the value for the hidden field CHANGED_SEEN. */
const char *changed_write_seen(const json_t *current, struct arena *arena);
/* Merges a colleague's changes into the posted values `sent`: each field that the staff member left
 * unchanged gets its value from `current`. Returns false if both have changed the same field, which
 * then keeps what the member typed, or if the form lacks its CHANGED_SEEN field. */
bool changed_merge(const char *form, json_t *sent, const json_t *current, struct arena *arena);

#endif
