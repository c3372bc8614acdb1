/* Opens a PostgreSQL database (lib/db/db.h). It behaves as SQLite does: one transaction writes at a
 * time, and the others read a snapshot. A lost connection fails its transaction, and is opened
 * again for the next one. No statement that writes is ever repeated. */
#ifndef LIB_POSTGRES_POSTGRES_H
#define LIB_POSTGRES_POSTGRES_H

#include "lib/db/db.h"

/* Everything is in this schema. Its table database_state has one row, with the caller's `format`.
 */
#define POSTGRES_SCHEMA "yizhan"

struct postgres_options {
    const char *url;
    bool is_read_only;
    bool may_create; /* whether the schema may be created if it is missing */
    /* The connection can commit only while this lease is held (lease.h). 0: it needs none. */
    int64_t lease_token;
    /* The flag that says that the leader's lease is lost (lease_lost_flag), or NULL. Statements
     * fail once it is set. A writer that loses its connection sets it, because its process no
     * longer knows what is stored. */
    atomic_bool *lease_lost;
    /* The lease's cache (cache.h), or NULL. It is used only within transactions. */
    struct cache *cache;
    /* Tables whose names begin like this are always read from the server. The list must cover all
     * views, and ends with NULL. */
    const char *const *uncached;
};

/* Opens a connection. On failure, `why` gets one sentence with the remedy. Returns ERR_NOT_FOUND if
 * the database lacks the schema. */
enum status postgres_open(const struct postgres_options *options, struct db **out, char *why,
                          size_t why_size) MUST_CHECK;
enum status postgres_drop_schema(const char *url, char *why, size_t why_size) MUST_CHECK;
/* Returns the server's major version, or 0 if it does not answer. */
int postgres_ask_version(const char *url);
bool postgres_is_engine_of(const struct db *db);
/* Returns how many round trips the connection has made to the server, for tests and benchmarks. */
int64_t postgres_round_trips(const struct db *db);

#endif
