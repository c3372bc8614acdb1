#include "lib/postgres/lease.h"

#include <stdlib.h>

#include "base/arena.h"
#include "base/thread.h"
#include "lib/db/db.h"
#include "lib/postgres/cache.h"
#include "lib/postgres/connection.h"

#define LOG_MODULE "lease"
#include "base/log.h"

constexpr int RENEW_MS = 500;
constexpr int PATIENCE_MS = 4000;

struct lease {
    char *url;
    struct connection connection; /* used only by the lease's thread once that runs */
    struct thread thread;
    int64_t token; /* 0 until the lease is taken */
    atomic_bool is_lost;
    struct cache *cache;
};

static const char take_sql[] =
    "SET idle_session_timeout = '5s';"
    "SELECT pg_try_advisory_lock_shared(" LOCK_CLASS ", " LOCK_WAITING_ID ")::int;"
    "WITH drawn AS MATERIALIZED (SELECT 1 + floor(random() * 2000000000)::int AS token)"
    " SELECT CASE WHEN NOT pg_try_advisory_lock(" LOCK_LEADER ") THEN 0"
    " WHEN pg_try_advisory_lock(" LOCK_TOKEN_CLASS ", token) THEN token ELSE 0 END FROM drawn";

static const char evict_sql[] =
    "SELECT pg_terminate_backend(pid) FROM pg_locks WHERE locktype = 'advisory'"
    " AND database = (SELECT oid FROM pg_database WHERE datname = current_database())"
    " AND classid = " LOCK_CLASS " AND objid = " LOCK_FENCED_ID " AND objsubid = 2";

static void *renew(void *ctx)
{
    struct lease *lease = ctx;
    for (;;) {
        thread_lock(&lease->thread);
        if (!lease->thread.is_stopping) {
            (void)thread_sleep_ms(&lease->thread, RENEW_MS);
        }
        bool is_stopping = lease->thread.is_stopping;
        thread_unlock(&lease->thread);
        /* Unlock explicitly when stopping, because closing the connection would free the lock only
         * after a delay. */
        const char *sql = is_stopping ? "SELECT pg_advisory_unlock_all()" : "SELECT 1";
        if (connection_run(&lease->connection, sql, nullptr) != OK) {
            LOG_ERR("this process no longer leads: %s", lease->connection.problem);
            connection_close(&lease->connection);
            atomic_store(&lease->is_lost, true);
            return nullptr;
        }
        if (is_stopping) {
            return nullptr;
        }
    }
}

struct lease *lease_create(const char *url)
{
    struct lease *lease = xalloc(sizeof *lease);
    lease->url = xstrdup(url);
    lease->connection.patience_ms = PATIENCE_MS;
    lease->cache = cache_create();
    thread_init(&lease->thread);
    return lease;
}

enum status lease_take(struct lease *lease, char *why, size_t why_size)
{
    struct connection *connection = &lease->connection;
    enum status status =
        connection->handle == nullptr ? connection_open(connection, lease->url) : OK;
    status = status == OK ? connection_run(connection, take_sql, &lease->token) : status;
    if (status == OK && lease->token == 0) {
        snprintf(why, why_size, "another hub leads on this database");
        return ERR_BUSY;
    }
    status = status == OK ? connection_run(connection, evict_sql, nullptr) : status;
    if (status != OK) {
        snprintf(why, why_size, "%s", connection->problem);
    } else if ((status = thread_start(&lease->thread, renew, lease)) != OK) {
        snprintf(why, why_size, "the thread that keeps the leader's lock cannot be started");
    }
    if (status != OK) {
        connection_close(connection);
    }
    return status;
}

static int64_t count_holders(struct db *db, const char *id)
{
    return db_int(db, 0,
                  "SELECT count(*) FROM pg_locks WHERE locktype = 'advisory' AND granted"
                  " AND database = (SELECT oid FROM pg_database WHERE datname = current_database())"
                  " AND classid = " LOCK_CLASS " AND CAST(objid AS TEXT) = ?1 AND objsubid = 2",
                  "s", id);
}

struct lease_census lease_count(struct db *db)
{
    int64_t leaders = count_holders(db, LOCK_LEADER_ID), all = count_holders(db, LOCK_WAITING_ID);
    return (struct lease_census){leaders, all > leaders ? all - leaders : 0,
                                 db_int(db, 0, "SELECT count(*) FROM pg_stat_replication", "")};
}

int64_t lease_token(const struct lease *lease)
{
    return lease != nullptr ? lease->token : 0;
}

atomic_bool *lease_lost_flag(struct lease *lease)
{
    return lease != nullptr ? &lease->is_lost : nullptr;
}

struct cache *lease_cache(struct lease *lease)
{
    return lease != nullptr ? lease->cache : nullptr;
}

bool lease_destroy(struct lease *lease)
{
    if (lease == nullptr) {
        return false;
    }
    thread_stop(&lease->thread);
    thread_join(&lease->thread);
    thread_fini(&lease->thread);
    connection_close(&lease->connection);
    bool was_lost = atomic_load(&lease->is_lost);
    cache_destroy(lease->cache);
    free(lease->url);
    free(lease);
    return was_lost;
}
