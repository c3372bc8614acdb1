/* Keeps the rows that a connection's queries have returned, for as long as the database stays
 * unchanged. After a change, all open pages of a station ask nearly the same questions. */
#ifndef LIB_SQLITE_RESULTS_H
#define LIB_SQLITE_RESULTS_H

#include <sqlite3.h>

#include "base/buf.h"
#include "lib/db/db.h"

enum { RESULTS_BUCKETS = 2048 };

struct results {
    int64_t version; /* of the database, when the rows were read */
    size_t bytes;
    struct buf key;
    struct result *buckets[RESULTS_BUCKETS];
};

/* The place of a running statement in its result. */
struct results_cursor {
    struct result *result;     /* NULL: the statement's rows are not kept */
    size_t given, stepped;     /* the rows that the caller has had, and that SQLite has made */
    sqlite3_value *const *row; /* NULL: the current row is the statement's own */
};

/* Drops all rows unless they are of this version. No statement may be running. */
void results_set_version(struct results *results, int64_t version);
void results_fini(struct results *results);

/* `statement` is a number that no other SQL text of this connection has had. */
struct results_cursor results_open(struct results *results, uint64_t statement,
                                   const struct db_value *values, int n);
/* Works like sqlite3_step, but runs the statement only for a row that is not kept yet. */
int results_step(struct results *results, struct results_cursor *cursor, sqlite3_stmt *stmt);

#endif
