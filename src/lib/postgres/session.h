/* The transactions of one database connection, and connecting again after it was lost. */
#ifndef LIB_POSTGRES_SESSION_H
#define LIB_POSTGRES_SESSION_H

#include "lib/db/engine.h"
#include "lib/postgres/memo.h"
#include "lib/postgres/pipeline.h"
#include "lib/postgres/postgres.h"

/* It stays when the connection is lost, so that the transaction's later statements fail too. */
enum transaction { TRANSACTION_NONE, TRANSACTION_READ, TRANSACTION_WRITE };

struct postgres {
    struct db db; /* first, so that one leads to the other */
    struct postgres_options options;
    char *url;
    struct pipeline pipeline;
    struct memo_clock clock;
    struct set *sets; /* those that hold rows of this transaction */
    enum transaction transaction;
    struct footprint written; /* by this transaction, which cannot use the cache for it */
    bool has_unchecked; /* a statement that may fail has been sent, and not yet been waited for */
    bool is_outage_logged;
    int64_t retry_ms; /* no attempt to connect is made before this */
    int64_t commits;  /* of all connections, as last seen */
    int64_t data_version;
    struct prepared take_lock, read_commits, count_commit;
};

enum status postgres_connect(struct postgres *self) MUST_CHECK;
/* Call it before sending a statement. Outside a transaction it replaces a lost connection. */
void postgres_reconnect(struct postgres *self);
/* Waits for all results. Logs a failure, records it in `db`, and returns false. */
bool postgres_await(struct postgres *self);

/* A transaction that reads can become one that writes. */
bool postgres_begin(struct postgres *self, enum transaction kind);
void postgres_commit(struct postgres *self);
void postgres_rollback(struct postgres *self);
/* Whether the present transaction reads through options.cache. Its snapshot has `commits`. */
bool postgres_uses_cache(const struct postgres *self);
int64_t postgres_data_version(struct postgres *self);

#endif
