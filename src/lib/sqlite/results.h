/* Caches the rows that a connection's queries have returned, for as long as the database stays
 * unchanged. After a change, all open pages of a station run nearly the same queries. */
#ifndef LIB_SQLITE_RESULTS_H
#define LIB_SQLITE_RESULTS_H

#include <sqlite3.h>

#include "base/buf.h"
#include "lib/db/db.h"

enum { RESULTS_BUCKETS = 2048 };

struct results {
    int64_t version; /* the database's version when the rows were read */
    size_t bytes;
    struct buf key;
    struct result *buckets[RESULTS_BUCKETS];
};

/* A running statement's position in its cached rows. */
struct results_cursor {
    struct result *result; /* NULL: the statement's rows are not kept */
    /* how many rows the caller has received, and how many SQLite has produced */
    size_t given, stepped;
    /* the cached current row, or NULL if the row is read from the statement */
    sqlite3_value *const *row;
};

/* Drops all cached rows unless they were read at this version of the database. No statement may be
 * running. */
void results_set_version(struct results *results, int64_t version);
void results_fini(struct results *results);

/* Returns a cursor at the start of the cached rows for this statement and these parameters.
 * `statement` is an id that no other SQL text of this connection has had. */
struct results_cursor results_open(struct results *results, uint64_t statement,
                                   const struct db_value *values, int n);
/* Works like sqlite3_step, but runs the statement only for a row that is not kept yet. */
int results_step(struct results *results, struct results_cursor *cursor, sqlite3_stmt *stmt);

#endif
