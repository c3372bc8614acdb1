#include "lib/postgres/turn.h"

#include <stdio.h>
#include <stdlib.h>

#include "base/arena.h"
#include "lib/postgres/connection.h"

struct postgres_turn {
    struct connection connection;
};

/* The connection is idle while the job runs, so timeouts are off. Keepalives let the server notice
 * a dead machine within minutes, instead of keeping its lock for hours. */
static const char open_sql[] =
    "SET idle_session_timeout = 0; SET statement_timeout = 0; SET lock_timeout = 0;"
    "SET tcp_keepalives_idle = 60; SET tcp_keepalives_interval = 10;"
    "SELECT count(*) FROM pg_locks WHERE locktype = 'advisory' AND granted AND objsubid = 2"
    " AND database = (SELECT oid FROM pg_database WHERE datname = current_database())"
    " AND (classid::bigint, objid::bigint) = (" LOCK_LEADER ")";

static const char *const wait_sql[] = {
    [POSTGRES_JOB_BACKUP] = "SELECT pg_advisory_lock(" LOCK_CLASS ", 100)",
    [POSTGRES_JOB_JOURNAL] = "SELECT pg_advisory_lock(" LOCK_CLASS ", 101)",
};

enum status postgres_turn_open(const char *url, struct postgres_turn **out, bool *has_leader,
                               char *why, size_t why_size)
{
    int64_t leaders = 0;
    *out = xalloc(sizeof **out);
    struct connection *connection = &(*out)->connection;
    enum status status = connection_open(connection, url);
    status = status == OK ? connection_run(connection, open_sql, &leaders) : status;
    *has_leader = leaders > 0;
    snprintf(why, why_size, "%s", connection->problem);
    return status;
}

enum status postgres_turn_wait(struct postgres_turn *turn, enum postgres_job job, char *why,
                               size_t why_size)
{
    enum status status = connection_run(&turn->connection, wait_sql[job], nullptr);
    snprintf(why, why_size, "%s", turn->connection.problem);
    return status;
}

void postgres_turn_close(struct postgres_turn *turn)
{
    if (turn != nullptr) {
        connection_close(&turn->connection);
        free(turn);
    }
}
