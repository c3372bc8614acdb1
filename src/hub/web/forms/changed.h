/* Lets a form save only the fields that the member has changed. The form carries the values that it
 * began with, and is merged with those that a colleague has saved since
 * (core/content/diff/merge.h). Values are JSON objects with a member for each field that is not
 * empty. */
#ifndef HUB_WEB_FORMS_CHANGED_H
#define HUB_WEB_FORMS_CHANGED_H

#include <jansson.h>

#include "base/arena.h"

/* The hidden field with the values that the form began with. A form's draft keeps it. */
#define CHANGED_SEEN "f._seen"

/* Returns the contents of that field. */
const char *changed_write_seen(const json_t *current, struct arena *arena);
/* Gives each field of `sent` that the member has not changed its current value. Returns false if a
 * colleague has changed a field that the member has changed too, or if the form does not say what
 * it began with. Such a field keeps what the member typed. */
bool changed_merge(const char *form, json_t *sent, const json_t *current, struct arena *arena);

#endif
