/* Keeps the content's rows as parsed objects, so that a new revision costs only the parsing of the
 * rows that have changed. An object is returned only for the very text that it was parsed from, so
 * stores that see different revisions can share one of these. Any thread may call. */
#ifndef CORE_CONTENT_CATALOGUE_PARSED_ROWS_H
#define CORE_CONTENT_CATALOGUE_PARSED_ROWS_H

#include "core/content/catalogue/catalogue.h"

struct json_t;
struct parsed_rows;

struct parsed_rows *parsed_rows_create(void);
/* NULL is fine. Objects that callers still hold stay valid. */
void parsed_rows_destroy(struct parsed_rows *parsed);
/* Returns the row's object, or NULL if the row is no JSON. The caller owns a reference, and must
 * not change the object. If `parsed` is NULL, the row is parsed and nothing is kept. */
struct json_t *parsed_rows_get(struct parsed_rows *parsed, const struct content_row *row);
/* Tells it how many rows the content has now, so that removed rows do not pile up. */
void parsed_rows_trim(struct parsed_rows *parsed, size_t rows);

#endif
