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

/* Waits for any statement that is still on its way to a server. */
enum status db_status(struct db *db);
void db_clear(struct db *db);
/* How many statements ever failed, or were passed over, because of the disk or the network. A
 * statement that a constraint refuses does not count. */
int64_t db_failures(const struct db *db);
/* The same for any reason, such as a table that is missing. */
int64_t db_errors(const struct db *db);
/* In a batch the first error holds until db_clear, so that nothing runs outside a transaction that
 * the engine has already rolled back. Outside a batch the next statement starts afresh. */
void db_set_batch(struct db *db, bool is_batch);

/* Parameters by a string of types, one letter each: i int64_t, s const char * (NULL is NULL),
 * b const void * and size_t (NULL is NULL), n nothing: NULL. */
void db_run(struct db *db, const char *sql, const char *types, ...);
/* The rows of a statement: while (query_next(q)) …; ends itself after the last row; query_end ends
 * it early. The texts and blobs of a row hold until the next call on the query. Once the thread
 * has spent its memory budget (base/arena.h), every query ends after its first row.
 * A server sends all rows at once, so a query that ends early needs a LIMIT, or db_scan. */
struct query *db_query(struct db *db, const char *sql, const char *types, ...);
/* The same for more rows than memory may hold. A server sends them in portions. */
struct query *db_scan(struct db *db, const char *sql, const char *types, ...);
bool query_next(struct query *query);
void query_end(struct query *query);
int64_t query_int(struct query *query, int column);
/* NULL becomes "". */
const char *query_text(struct query *query, int column);
const void *query_blob(struct query *query, int column, size_t *len);
bool query_is_null(struct query *query, int column);

/* The first column of the first row, or the default when there is no row. */
int64_t db_int(struct db *db, int64_t otherwise, const char *sql, const char *types, ...);

/* The compiler refuses a parameter that no letter stands for, such as an int or a bool. */
#define db_run(db, sql, ...) (DB_CHECK(__VA_ARGS__), db_run(db, sql, __VA_ARGS__))
#define db_query(db, sql, ...) (DB_CHECK(__VA_ARGS__), db_query(db, sql, __VA_ARGS__))
#define db_scan(db, sql, ...) (DB_CHECK(__VA_ARGS__), db_scan(db, sql, __VA_ARGS__))
#define db_int(db, otherwise, sql, ...)                                                            \
    (DB_CHECK(__VA_ARGS__), db_int(db, otherwise, sql, __VA_ARGS__))

enum { DB_VALUES_MAX = 48 };
struct db_value {
    char type; /* as in db_run */
    bool is_null;
    int64_t number;
    const void *bytes;
    size_t len; /* of a blob */
};
/* db_run for a caller that learns the number of parameters at run time. */
void db_run_values(struct db *db, const char *sql, const struct db_value *values, int n);
/* Call it before freeing an SQL text that was not static. */
void db_forget(struct db *db, const char *sql);

/* Several statements without parameters or rows; not kept. */
void db_script(struct db *db, const char *sql);
int64_t db_changes(struct db *db);
/* Rises when another connection committed. */
int64_t db_data_version(struct db *db);
/* Rows that this connection changed since it was opened; rises. */
int64_t db_own_changes(struct db *db);
bool db_in_transaction(const struct db *db);
/* Call it as a read-only connection begins a transaction. Its queries may then be answered with the
 * rows of earlier such transactions, if nothing has been committed since. A connection to
 * PostgreSQL has a cache of its own, and ignores this. */
void db_reuse_results(struct db *db);
/* Whether SQLite's log has outgrown its usual size, because the connection that moves it made no
 * commit of late, or another one reads for long. A server looks after its own log. */
bool db_log_is_long(struct db *db);
/* Moves SQLite's whole log into the file and truncates it. It waits for nobody, and returns false
 * if another connection is writing, or reads from the log. */
bool db_empty_log(struct db *db);
/* Statements fail as soon as another thread sets the flag. */
void db_interrupt_on(struct db *db, atomic_bool *flag);

#endif
