/* Sends statements without waiting for their results, so that many share one round trip. */
#ifndef LIB_POSTGRES_PIPELINE_H
#define LIB_POSTGRES_PIPELINE_H

#include "lib/postgres/cache.h"
#include "lib/postgres/connection.h"
#include "lib/postgres/values.h"

/* A prepared statement on the server. Zero the struct before its first use. */
struct prepared {
    char name[24];
    int64_t session; /* the pipeline's session in which it was prepared; 0 if it never was */
    Oid types[DB_VALUES_MAX];
};

/* One statement to send. The memory that its members point to must stay valid until
 * pipeline_await. */
struct command {
    const char *sql;
    struct prepared *prepared; /* NULL for a statement that is run only once */
    /* where to store the result, or NULL to drop it; it is not set after a failure */
    PGresult **result;
    const struct footprint *writes; /* what the statement changes, or NULL if it changes nothing */
    bool counts_changes;
    bool is_preparation; /* used only by the pipeline itself */
};

enum { PIPELINE_MAX = 256 };

struct pipeline {
    struct connection connection;
    int64_t session; /* counts how often the connection has been opened */
    int64_t names;
    struct command sent[PIPELINE_MAX];
    int sent_len;
    enum status status; /* the first failure since pipeline_await */
    const char *failed_sql;
    /* the rows changed by the last counted command, and by all commands */
    int64_t changes, total_changes;
    int64_t round_trips;
    struct cache *cache; /* the cache to tell about the commands' changes; may be NULL */
    int64_t next_commit; /* the commit number that the current transaction will have */
};

/* Resets the pipeline for a new connection. Call it each time that the connection has been
 * opened. */
void pipeline_begin(struct pipeline *self);
/* Sends a statement without waiting for its result. `parameters` may be NULL. After a failure
 * nothing more is run until pipeline_await. */
void pipeline_send(struct pipeline *self, struct command command,
                   const struct parameters *parameters);
/* Waits for all results. Returns the first failure, which connection.problem describes. */
enum status pipeline_await(struct pipeline *self) MUST_CHECK;

#endif
