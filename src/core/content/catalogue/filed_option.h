/* Finds the name that a form's option had when a visitor chose it. An editor can later rename or
 * remove the option. A request keeps the name that the visitor read, which its filing has in
 * `shown`. */
#ifndef CORE_CONTENT_CATALOGUE_FILED_OPTION_H
#define CORE_CONTENT_CATALOGUE_FILED_OPTION_H

#include "base/arena.h"
#include "core/content/catalogue/catalogue.h"

struct json_t;

/* Returns the answer as the visitor read it, or "". `field` may be NULL. */
const char *filed_option_find_shown(const struct json_t *filing, const struct field *field);
/* `option` is NULL if the content has lost it. */
bool filed_option_is_renamed(const struct option *option, const char *shown);
/* Returns the name of the answer `id`, which is OPTION or OPTION.DETAIL, or an empty text. A former
 * name is known in one language only. `field` may be NULL. */
struct text filed_option_name(const struct json_t *filing, const struct field *field,
                              const char *id, struct arena *arena);

#endif
