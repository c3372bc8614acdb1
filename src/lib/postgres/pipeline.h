/* Sends statements without waiting for their results, so that many share one round trip. */
#ifndef LIB_POSTGRES_PIPELINE_H
#define LIB_POSTGRES_PIPELINE_H

#include "lib/postgres/cache.h"
#include "lib/postgres/connection.h"
#include "lib/postgres/values.h"

/* A statement that the server keeps. Zero it before its first use. */
struct prepared {
    char name[24];
    int64_t session; /* in which the server got it; 0: in none */
    Oid types[DB_VALUES_MAX];
};

/* What its members point to must last until pipeline_await. */
struct command {
    const char *sql;
    struct prepared *prepared;      /* NULL: it is run only once */
    PGresult **result;              /* NULL: it is dropped. It is not set after a failure. */
    const struct footprint *writes; /* NULL: it changes nothing */
    bool counts_changes;
    bool is_preparation; /* the pipeline's own */
};

enum { PIPELINE_MAX = 256 };

struct pipeline {
    struct connection connection;
    int64_t session; /* counts the times that it connected */
    int64_t names;
    struct command sent[PIPELINE_MAX];
    int sent_len;
    enum status status; /* the first failure since pipeline_await */
    const char *failed_sql;
    int64_t changes, total_changes; /* rows, of the last command that counts and of all */
    int64_t round_trips;
    struct cache *cache; /* It learns what the commands change. May be NULL. */
    int64_t next_commit; /* the number that their transaction will have */
};

/* Call it each time that the connection has been opened. */
void pipeline_begin(struct pipeline *self);
/* `parameters` may be NULL. After a failure nothing more is run until pipeline_await. */
void pipeline_send(struct pipeline *self, struct command command,
                   const struct parameters *parameters);
/* Waits for all results. Returns the first failure, which connection.problem describes. */
enum status pipeline_await(struct pipeline *self) MUST_CHECK;

#endif
