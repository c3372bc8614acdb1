/* One SQLite connection; only this folder calls sqlite3_*. SQL texts are static strings
 * with parameters ?1 ?2 …; each is prepared once per connection and found again by its address.
 *
 * Errors stick within a batch: after the first failure every call is a no-op until db_clear, so a
 * sequence of statements is checked once, at its end. Every failure is logged with its SQL where it
 * happens. One thread at a time. */
#ifndef LIB_SQLITE_DB_H
#define LIB_SQLITE_DB_H

#include <stdatomic.h>
#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "base/status.h"

struct db;
struct query;
struct sqlite3;

struct db_options {
    const char *path;
    const char *vfs; /* NULL: the system's */
    bool is_read_only;
    int synchronous; /* 2 FULL; anything less loses promises on a power cut */
    /* Another connection moves the log into the file. Of those that write at the same time only one
     * may, right behind its own commits: there nobody can begin the log anew meanwhile, which
     * SQLite before 3.51.3 may not notice, and then loses pages (sqlite.org/wal.html#walresetbug).
     */
    bool leaves_log;
    /* A new file gets page checksums (checksum.h). A file that has them is always opened with them.
     */
    bool has_checksums;
    /* Called when a statement, or opening the file, meets damage. May be NULL. */
    void (*on_damage)(void *ctx, const char *reason);
    void *damage_ctx;
};

/* Opens or creates, sets WAL and the pragmas and reads them back. why: a sentence for the operator;
 * ERR_IO, ERR_FULL, ERR_BUSY, ERR_DB, ERR_PARSE (not a database), ERR_CONFLICT (a copy that
 * store_backup made, put in the place of a database whose log PATH-wal still lies there). */
enum status db_open(const struct db_options *options, struct db **out, char *why,
                    size_t why_size) MUST_CHECK;
void db_close(struct db *db);

enum status db_status(const struct db *db);
void db_clear(struct db *db);
/* How many statements ever failed, or were passed over, for the disk's sake; what a constraint
 * refuses does not count. */
int64_t db_failures(const struct db *db);
/* In a batch the first error holds until db_clear, so that nothing runs outside a transaction that
 * SQLite has already rolled back; out of one the next statement starts afresh. */
void db_set_batch(struct db *db, bool is_batch);

/* Parameters by a string of types, one letter each: i int64_t, s const char * (NULL is NULL),
 * b const void * and size_t (NULL is NULL), n nothing: NULL. */
void db_run(struct db *db, const char *sql, const char *types, ...);
/* The rows of a statement: while (query_next(q)) …; ends itself after the last row; query_end ends
 * it early. The texts and blobs of a row hold until the next call on the query. Once the thread
 * has spent its memory budget (base/arena.h), every query ends after its first row. */
struct query *db_query(struct db *db, const char *sql, const char *types, ...);
bool query_next(struct query *query);
void query_end(struct query *query);
int64_t query_int(struct query *query, int column);
/* NULL becomes "". */
const char *query_text(struct query *query, int column);
const void *query_blob(struct query *query, int column, size_t *len);
bool query_is_null(struct query *query, int column);

/* The first column of the first row, or the default when there is no row. */
int64_t db_int(struct db *db, int64_t otherwise, const char *sql, const char *types, ...);

/* Several statements without parameters or rows; not kept. */
void db_script(struct db *db, const char *sql);
int64_t db_changes(const struct db *db);
/* Rises when another connection committed. */
int64_t db_data_version(struct db *db);
/* Rows that this connection changed since it was opened; rises. */
int64_t db_own_changes(struct db *db);
bool db_in_transaction(const struct db *db);
/* Whether the log has outgrown its usual size: since whoever moves it made no commit of late, or
 * somebody reads for long. */
bool db_log_is_long(struct db *db);
/* Moves the whole log into the file and truncates it. It waits for nobody, and returns false if
 * another connection is using the log. Not for a connection with `leaves_log`. */
bool db_empty_log(struct db *db);

bool db_has_checksums(const struct db *db);
/* Writes a copy with page checksums of a database that has none. The copy is not synced. */
enum status db_copy_with_checksums(struct db *db, const char *target) MUST_CHECK;
/* Statements fail as soon as another thread sets the flag. */
void db_interrupt_on(struct db *db, atomic_bool *flag);
/* For the other files of this folder. */
struct sqlite3 *db_handle(struct db *db);

/* For benchmarks: every statement as it is executed, as it was prepared and with its values. */
void db_trace(struct db *db, void (*trace)(void *ctx, const char *sql, const char *expanded),
              void *ctx);

#endif
