/* The record of where one of a station's programmes came from. It is content of the kind `origin`
 * (core/content/load/schema_origin.c), so it is drafted, published, taken back, exported and loaded
 * together with the programme. These functions work on a copy (core/content/diff/copy.h). The
 * station "" has the records of what all stations share. */
#ifndef SERVICE_SETUP_ORIGIN_H
#define SERVICE_SETUP_ORIGIN_H

#include "core/content/diff/copy.h"

/* The key of the programme that consists of what every station gets. */
#define ORIGIN_ALWAYS "always"
/* Returns the installation record of this programme at this station, or NULL. The record belongs to
 * `content`. */
const json_t *origin_find(const json_t *content, const char *station, const char *programme);
/* Returns a copy with only the records, in which origin_find is quick. The caller owns it. */
json_t *origin_gather(const json_t *content);
/* Sets one key of the record, and makes the record if there is none. It takes ownership of `value`.
 * NULL, an empty string or an empty list removes the key. */
void origin_set(json_t *content, const char *station, const char *programme, const char *key,
                json_t *value);
/* Returns KIND/ID of the object that gives the programme its name, or NULL. */
const char *origin_find_first(const json_t *origin);

#endif
