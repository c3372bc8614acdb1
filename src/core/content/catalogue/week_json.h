/* Reads and writes a station's weekly hours, the key `week` in the JSON of its content row. If a
 * row has `week`, its keys `hours` and `desk` are not used. */
#ifndef CORE_CONTENT_CATALOGUE_WEEK_JSON_H
#define CORE_CONTENT_CATALOGUE_WEEK_JSON_H

#include <jansson.h>

#include "core/domain/opening.h"

/* Parses weekly hours into `out`. Returns false if the value is missing or invalid. */
bool week_read_json(const json_t *json, struct opening_week *out);
/* Returns the weekly hours as JSON. The caller owns the result. */
json_t *week_make_json(const struct opening_week *week);

/* Returns whether this content key is ignored once a station has weekly hours (`week`), because
 * they replace it or the key that contains it. `shape` names the schema's object type to which the
 * key belongs. */
bool week_replaces_key(const char *shape, const char *key);

#endif
