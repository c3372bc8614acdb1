/* The catalogue that a copy of the content (copy.h) would give if it were published. */
#ifndef CORE_CONTENT_DIFF_COPY_CATALOGUE_H
#define CORE_CONTENT_DIFF_COPY_CATALOGUE_H

#include "core/content/catalogue/parsed.h"

/* Loads a catalogue from a working copy of the content. Returns ERR_PARSE and leaves `out`
 * unchanged if an object is incomplete. */
enum status copy_load_catalogue(const struct mechanism *const *features, const struct json_t *copy,
                                int64_t revision, struct arena *arena,
                                struct catalogue *out) MUST_CHECK;
/* Like copy_load_catalogue, but reuses the pages that the cache `known` (parsed_rows.h) has read.
 * `known` may be NULL. */
enum status copy_load_known(const struct mechanism *const *features, const struct json_t *copy,
                            struct parsed_rows *known, int64_t revision, struct arena *arena,
                            struct catalogue *out) MUST_CHECK;

#endif
