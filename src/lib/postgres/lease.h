/* The right to lead on one database: an advisory lock on a connection of its own. A thread uses the
 * connection twice a second. The server ends it after five silent seconds, so a process that is
 * frozen or cut off loses the lease, and no machine's clock is involved. */
#ifndef LIB_POSTGRES_LEASE_H
#define LIB_POSTGRES_LEASE_H

#include <stdatomic.h>
#include <stddef.h>
#include <stdint.h>

#include "base/status.h"

struct lease;

struct lease *lease_create(const char *url);
/* Tries once, and may be called again until it succeeds. ERR_BUSY: another process leads. On
 * success it ends the former leader's writing connections, which may hold the write lock. */
enum status lease_take(struct lease *lease, char *why, size_t why_size) MUST_CHECK;
/* For struct postgres_options. NULL gives 0. */
int64_t lease_token(const struct lease *lease);
/* The flag is set for good when the lease is lost, or must be given up. NULL gives NULL. */
atomic_bool *lease_lost_flag(struct lease *lease);
/* The results that the leader's connections share. They end with the lease, because the next one
 * may be on a server with another history. NULL gives NULL. */
struct cache *lease_cache(struct lease *lease);
/* Gives it up, and returns whether it had been lost. Takes NULL. */
bool lease_destroy(struct lease *lease);

/* The processes that hold the lease or keep trying to, and the servers that copy this one. */
struct lease_census {
    int64_t leaders, waiting, standby_servers;
};
struct db;
struct lease_census lease_count(struct db *db);

#endif
