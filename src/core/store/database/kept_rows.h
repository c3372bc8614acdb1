/* The hub keeps the content's parsed rows together with its catalogue, so that a publication, the
 * studio and the readers need not fetch them again. store.c has the functions. */
#ifndef CORE_STORE_DATABASE_KEPT_ROWS_H
#define CORE_STORE_DATABASE_KEPT_ROWS_H

#include "core/content/catalogue/parsed_rows.h"
#include "core/store/store.h"

/* Returns the rows of all stations, or NULL if the content may have changed since they were read.
 * They are valid until the catalogue is forgotten or a row is written. */
const struct row_set *kept_rows_find(struct store *store);
/* Whether store_content returns row `i` for this station. */
bool kept_rows_is_for(const struct row_set *kept, size_t i, const char *station);
/* Whoever writes a row of content at the hub must call this. The catalogue stays as it is. */
void kept_rows_forget(struct store *store);

#endif
