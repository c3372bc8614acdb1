/* Manages the transactions of one database connection, and reconnects after it was lost. */
#ifndef LIB_POSTGRES_SESSION_H
#define LIB_POSTGRES_SESSION_H

#include "lib/db/engine.h"
#include "lib/postgres/memo.h"
#include "lib/postgres/pipeline.h"
#include "lib/postgres/postgres.h"

/* The kind of the open transaction. It is not reset when the connection is lost, so that the
 * transaction's later statements fail too. */
enum transaction { TRANSACTION_NONE, TRANSACTION_READ, TRANSACTION_WRITE };

struct postgres {
    struct db db; /* the first member, so that a struct db pointer can be cast to this struct */
    struct postgres_options options;
    char *url;
    struct pipeline pipeline;
    struct memo_clock clock;
    struct set *sets; /* the batched reads (set.h) that hold rows of this transaction */
    enum transaction transaction;
    /* the tables that this transaction has written, which it cannot read from the cache */
    struct footprint written;
    bool has_unchecked; /* a statement that may fail has been sent, and not yet been waited for */
    bool is_outage_logged;
    int64_t retry_ms; /* no attempt to connect is made before this */
    int64_t commits;  /* the database's commit counter, as last seen */
    int64_t data_version;
    struct prepared take_lock, read_commits, count_commit;
};

enum status postgres_connect(struct postgres *self) MUST_CHECK;
/* Call it before sending a statement. Outside a transaction it replaces a lost connection. */
void postgres_reconnect(struct postgres *self);
/* Waits for all results. Logs a failure, records it in `db`, and returns false. */
bool postgres_await(struct postgres *self);

/* Begins a transaction. A read transaction that is already open can be upgraded to a write
 * transaction. */
bool postgres_begin(struct postgres *self, enum transaction kind);
void postgres_commit(struct postgres *self);
void postgres_rollback(struct postgres *self);
/* Returns whether the current transaction reads through options.cache. `commits` is then the commit
 * counter of its snapshot. */
bool postgres_uses_cache(const struct postgres *self);
int64_t postgres_data_version(struct postgres *self);

#endif
