/* The interface of a database engine, which lib/sqlite and lib/postgres implement. Nothing else
 * includes this. */
#ifndef LIB_DB_ENGINE_H
#define LIB_DB_ENGINE_H

#include "lib/db/db.h"

/* How the caller will read a statement's rows. */
enum db_rows { DB_ROWS_NONE, DB_ROWS_ALL, DB_ROWS_IN_PORTIONS };

struct query {
    struct db *db;
    const char *sql; /* the static SQL text, whose address is the cache key */
    void *statement; /* the engine's prepared statement */
    bool is_active;
    bool has_given_row;
    struct query *next; /* the next query in the same hash bucket */
};

/* The functions that a database engine implements. One that fails logs the reason and calls
 * db_fail. */
struct db_engine {
    void *(*prepare)(struct db *db, const char *sql); /* returns NULL on failure */
    void (*finalize)(struct query *query);
    void (*start)(struct query *query, const struct db_value *values, int n, enum db_rows rows);
    bool (*step)(struct query *query); /* whether there is another row */
    void (*reset)(struct query *query);
    int64_t (*column_int)(struct query *query, int column);
    const char *(*column_text)(struct query *query, int column);
    const void *(*column_blob)(struct query *query, int column, size_t *len);
    bool (*column_is_null)(struct query *query, int column);
    void (*script)(struct db *db, const char *sql);
    int64_t (*changes)(struct db *db);
    int64_t (*data_version)(struct db *db);
    int64_t (*own_changes)(struct db *db);
    bool (*in_transaction)(const struct db *db);
    void (*interrupt_on)(struct db *db, atomic_bool *flag);
    void (*close)(struct db *db); /* also frees `db` */
    /* The functions from here on are optional, and may be NULL. */
    void (*await)(struct db *db); /* waits for the results of the statements that were started */
    bool (*log_is_long)(struct db *db);
    bool (*empty_log)(struct db *db);
    void (*reuse_results)(struct db *db);
    /* These batch the queries of a loop into one round trip to the server (lib/db/rehearsal.h). */
    bool (*takes_sets)(const struct db *db);
    bool (*run_sets)(struct db *db);
    /* moves the query to this row, and returns its number of rows */
    size_t (*seek)(struct query *query, int row);
};

enum { DB_BUCKETS = 512 };

/* The state that all engines share. It is the first member of an engine's own struct. */
struct db {
    const struct db_engine *engine;
    enum status status;
    bool is_batch;
    bool is_reading_ahead; /* only in an engine that has `await` */
    bool is_rehearsing;
    /* During a dry run that collects a loop's queries (rehearsal.h), the current iteration has
     * asked for a result that is not fetched yet. */
    bool has_missed;
    int64_t failures, errors;
    /* the cached queries, hashed by the address of their SQL text */
    struct query *buckets[DB_BUCKETS];
};

void db_fail(struct db *db, enum status status);

#endif
