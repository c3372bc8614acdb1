/* Loads a catalogue from content that is already parsed. Writing it as text and parsing it again
 * would take most of the time. */
#ifndef CORE_CONTENT_CATALOGUE_PARSED_H
#define CORE_CONTENT_CATALOGUE_PARSED_H

#include "core/content/catalogue/catalogue.h"

struct json_t;
struct parsed_rows;

/* Like catalogue_load, but from parsed JSON. `objects` is an array of [kind, id, object], as in the
 * op that publishes content. */
enum status catalogue_load_objects(const struct mechanism *const *features,
                                   const struct json_t *objects, int64_t revision,
                                   struct arena *arena, struct catalogue *out) MUST_CHECK;
/* Returns the content_row that catalogue_load_known needs for this parsed object. The row points to
 * `kind` and `id` without copying them. */
struct content_row catalogue_make_row(const char *kind, const char *id, const struct json_t *object,
                                      struct arena *arena);
/* Like catalogue_load. `objects` has the object of each row. If it is NULL, the objects come from
 * `known` (parsed_rows.h), which may be NULL too. Pages that `known` has read are not read again.
 */
enum status catalogue_load_known(const struct mechanism *const *features,
                                 const struct content_row *rows, size_t n,
                                 struct json_t *const *objects, struct parsed_rows *known,
                                 int64_t revision, struct arena *arena,
                                 struct catalogue *out) MUST_CHECK;

#endif
