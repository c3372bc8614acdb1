/* Checks that read a whole database. Each returns ERR_PARSE for damage and then describes the first
 * fault in `why`. */
#ifndef LIB_SQLITE_INSPECT_H
#define LIB_SQLITE_INSPECT_H

#include "lib/sqlite/db.h"

/* Compares every page with its checksum. No other connection may be writing. */
enum status inspect_pages(struct db *db, char *why, size_t why_size) MUST_CHECK;
/* Looks for text that the programs cannot have written: NUL bytes, or much that is not UTF-8.
 * SQLite's integrity check does not look inside values. */
enum status inspect_texts(struct db *db, char *why, size_t why_size) MUST_CHECK;

#endif
