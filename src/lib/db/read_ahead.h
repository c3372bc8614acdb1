/* Lets several reads share one round trip to a server:
 *
 *     if (db_read_ahead_begin(db)) {
 *         …call the functions that will read soon, and ignore their results…
 *         db_read_ahead_end(db);
 *     }
 *
 * In between, a query is only sent, and seems to have no rows. So those functions must neither
 * write nor remember what they did not find. The same query later in the transaction gets the
 * result, unless one of its tables has been written since. */
#ifndef LIB_DB_READ_AHEAD_H
#define LIB_DB_READ_AHEAD_H

#include "lib/db/db.h"

/* Begins to read ahead. Returns false on SQLite, and outside a transaction. */
bool db_read_ahead_begin(struct db *db);
void db_read_ahead_end(struct db *db);

#endif
