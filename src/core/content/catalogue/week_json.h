/* Reads and writes a station's weekly hours (`week`) as the JSON of the station's content row. With
 * a week, the row's `hours` and `desk` are not used. */
#ifndef CORE_CONTENT_CATALOGUE_WEEK_JSON_H
#define CORE_CONTENT_CATALOGUE_WEEK_JSON_H

#include <jansson.h>

#include "core/domain/opening.h"

/* Returns false if the value is missing or is no week. */
bool week_read_json(const json_t *json, struct opening_week *out);
/* The caller owns the result. */
json_t *week_make_json(const struct opening_week *week);

/* Whether a station's week takes the place of this key of a shape, or of a part of such a key. */
bool week_replaces_key(const char *shape, const char *key);

#endif
