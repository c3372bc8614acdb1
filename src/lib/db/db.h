/* One connection to a database. lib/sqlite and lib/postgres open one; this is how it is used.
 * SQL texts are static strings with parameters ?1 ?2 …; each is prepared once per connection and
 * found again by its address. assets/manual/develop.md describes the SQL that both engines run.
 *
 * Errors stick within a batch: after the first failure every call is a no-op until db_clear, so a
 * sequence of statements is checked once, at its end. Every failure is logged with its SQL. One
 * thread at a time. */
#ifndef LIB_DB_DB_H
#define LIB_DB_DB_H

#include <stdatomic.h>
#include <stddef.h>
#include <stdint.h>

#include "base/status.h"
#include "lib/db/parameter_check.h"

struct db;
struct query;

void db_close(struct db *db);

/* Returns the connection's status, after waiting for the results of any statements already sent to
 * a PostgreSQL server. */
enum status db_status(struct db *db);
void db_clear(struct db *db);
/* Counts the statements on this connection that have failed, or were skipped, because of the disk
 * or the network. A statement that a constraint refuses does not count. */
int64_t db_failures(const struct db *db);
/* Counts the statements that ever failed for any reason, such as a missing table. */
int64_t db_errors(const struct db *db);
/* Turns batch mode on or off. In a batch the first error persists, and later statements are skipped
 * until db_clear, so that nothing runs outside a transaction that the engine has already rolled
 * back. Outside a batch each statement starts with a clear status. */
void db_set_batch(struct db *db, bool is_batch);

/* Runs a statement. `types` has one letter for each parameter: i for an int64_t, s for a const char
 * *, b for a const void * and a size_t, and n for SQL NULL without an argument. A NULL pointer
 * binds SQL NULL. */
void db_run(struct db *db, const char *sql, const char *types, ...);
/* Starts a query, whose rows are read with while (query_next(q)). The query ends by itself after
 * the last row, and query_end ends it early. A row's texts and blobs are valid until the next call
 * on the query. Once the thread has spent its memory budget (base/arena.h), every query ends after
 * its first row. A server sends all rows at once, so a query that ends early needs a LIMIT, or
 * db_scan. */
struct query *db_query(struct db *db, const char *sql, const char *types, ...);
/* Works like db_query, for more rows than memory may hold. A server sends them in portions. */
struct query *db_scan(struct db *db, const char *sql, const char *types, ...);
bool query_next(struct query *query);
void query_end(struct query *query);
int64_t query_int(struct query *query, int column);
/* Returns a column of the current row as text. SQL NULL becomes "". */
const char *query_text(struct query *query, int column);
const void *query_blob(struct query *query, int column, size_t *len);
bool query_is_null(struct query *query, int column);

/* Runs a query and returns the first column of its first row, or `otherwise` if there is no row. */
int64_t db_int(struct db *db, int64_t otherwise, const char *sql, const char *types, ...);

/* These macros make the compiler refuse a parameter whose type has no letter in `types`, such as an
 * int or a bool. */
#define db_run(db, sql, ...) (DB_CHECK(__VA_ARGS__), db_run(db, sql, __VA_ARGS__))
#define db_query(db, sql, ...) (DB_CHECK(__VA_ARGS__), db_query(db, sql, __VA_ARGS__))
#define db_scan(db, sql, ...) (DB_CHECK(__VA_ARGS__), db_scan(db, sql, __VA_ARGS__))
#define db_int(db, otherwise, sql, ...)                                                            \
    (DB_CHECK(__VA_ARGS__), db_int(db, otherwise, sql, __VA_ARGS__))

enum { DB_VALUES_MAX = 48 };
struct db_value {
    char type; /* a type letter, as in db_run */
    bool is_null;
    int64_t number;
    const void *bytes;
    size_t len; /* the length of a blob */
};
/* db_run for a caller that learns the number of parameters at run time. */
void db_run_values(struct db *db, const char *sql, const struct db_value *values, int n);
/* Drops the cached statement for this SQL text. Call it before freeing a text that was not
 * static. */
void db_forget(struct db *db, const char *sql);

/* Runs several statements that have no parameters or rows. They are not cached. */
void db_script(struct db *db, const char *sql);
int64_t db_changes(struct db *db);
/* Returns a number that rises whenever another connection has committed. */
int64_t db_data_version(struct db *db);
/* Returns the number of rows that this connection has changed since it was opened. */
int64_t db_own_changes(struct db *db);
bool db_in_transaction(const struct db *db);
/* Call it as a read-only connection begins a transaction. Its queries may then be answered with the
 * rows of earlier such transactions, if nothing has been committed since. A connection to
 * PostgreSQL has a cache of its own, and ignores this. */
void db_reuse_results(struct db *db);
/* Returns whether SQLite's write-ahead log has outgrown its usual size. That happens if the
 * connection that checkpoints it has not committed lately, or if another one reads for long. A
 * server looks after its own log. */
bool db_log_is_long(struct db *db);
/* Checkpoints SQLite's whole write-ahead log and truncates it. It never waits, and returns false if
 * another connection is writing, or reads from the log. */
bool db_empty_log(struct db *db);
/* Makes this connection's statements fail as soon as another thread sets `flag`. */
void db_interrupt_on(struct db *db, atomic_bool *flag);

#endif
