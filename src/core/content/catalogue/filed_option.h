/* Finds the name that a form's option had when a visitor chose it, because an editor can later
 * rename or remove the option. The request's filing keeps the name that the visitor read, under the
 * key `shown`. */
#ifndef CORE_CONTENT_CATALOGUE_FILED_OPTION_H
#define CORE_CONTENT_CATALOGUE_FILED_OPTION_H

#include "base/arena.h"
#include "core/content/catalogue/catalogue.h"

struct json_t;

/* Returns the text that the visitor saw for her answer to this form field, from the request's
 * stored `filing`, or "". `field` may be NULL. */
const char *filed_option_find_shown(const struct json_t *filing, const struct field *field);
/* Returns whether the option's current name differs from `shown`, the name that the visitor read.
 * `option` is NULL if it has been removed from the content. */
bool filed_option_is_renamed(const struct option *option, const char *shown);
/* Returns the name of the option that a visitor chose in a form field, or an empty text. `id` is
 * OPTION or OPTION.DETAIL. A name that the option no longer has is known in one language only.
 * `field` may be NULL. */
struct text filed_option_name(const struct json_t *filing, const struct field *field,
                              const char *id, struct arena *arena);

#endif
