/* The lease is a hub's right to be the leader on one database: an advisory lock on a connection of
 * its own. A thread uses the connection twice a second, and the server ends it after five silent
 * seconds. A process that is frozen or cut off therefore loses the lease, and no machine's clock is
 * involved. */
#ifndef LIB_POSTGRES_LEASE_H
#define LIB_POSTGRES_LEASE_H

#include <stdatomic.h>
#include <stddef.h>
#include <stdint.h>

#include "base/status.h"

struct lease;

struct lease *lease_create(const char *url);
/* Tries once to take the lease, and may be called again until it succeeds. Returns ERR_BUSY if
 * another process is the leader. On success it ends the former leader's writing connections, which
 * may hold the write lock. */
enum status lease_take(struct lease *lease, char *why, size_t why_size) MUST_CHECK;
/* Returns the lease's token, for struct postgres_options. Returns 0 if `lease` is NULL. */
int64_t lease_token(const struct lease *lease);
/* Returns a flag that is set permanently when the lease is lost or must be given up. Returns NULL
 * if `lease` is NULL. */
atomic_bool *lease_lost_flag(struct lease *lease);
/* Returns the cache of query results that the leader's connections share, or NULL if `lease` is
 * NULL. The cache ends with the lease, because the next lease may be on a server with another
 * history. */
struct cache *lease_cache(struct lease *lease);
/* Releases the lease, and returns whether it had already been lost. `lease` may be NULL. */
bool lease_destroy(struct lease *lease);

/* Counts of the processes that hold the lease or wait for it, and of the standby servers that
 * replicate this one. */
struct lease_census {
    int64_t leaders, waiting, standby_servers;
};
struct db;
struct lease_census lease_count(struct db *db);

#endif
