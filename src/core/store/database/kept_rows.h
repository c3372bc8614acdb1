/* The hub caches the content's parsed rows together with its catalogue, so that publishing, the
 * content editor and the reader threads need not fetch them again. The functions are defined in
 * store.c. */
#ifndef CORE_STORE_DATABASE_KEPT_ROWS_H
#define CORE_STORE_DATABASE_KEPT_ROWS_H

#include "core/content/catalogue/parsed_rows.h"
#include "core/store/store.h"

/* Returns the cached content rows of all stations, or NULL if the content may have changed since
 * they were read. They are valid until the catalogue is discarded or a row is written. */
const struct row_set *kept_rows_find(struct store *store);
/* Returns whether cached row `i` applies to this station, so that store_content would return it. */
bool kept_rows_is_for(const struct row_set *kept, size_t i, const char *station);
/* Discards the cached rows. Any code that writes a row of content at the hub must call this. The
 * catalogue stays as it is. */
void kept_rows_forget(struct store *store);

#endif
