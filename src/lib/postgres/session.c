#include "lib/postgres/session.h"

#include <poll.h>
#include <time.h>

#define LOG_MODULE "db"
#include "base/log.h"
#include "base/scope.h"

constexpr int RETRY_PAUSE_MS = 500;

static const char settings[] =
    "SET search_path = " POSTGRES_SCHEMA "; SET standard_conforming_strings = on;"
    "SET lock_timeout = '5s'; SET idle_session_timeout = 0;"
    /* Short keepalives make the server soon free the locks of a machine that has vanished. */
    "SET tcp_keepalives_idle = 5; SET tcp_keepalives_interval = 1; SET tcp_keepalives_count = 5;"
    /* The statements were written for nested loops over indexes. Without these settings, a plan
     * that is made while a table is small goes on reading the whole table as it grows. */
    "SET enable_seqscan = off; SET enable_mergejoin = off; SET enable_hashjoin = off;"
    "SET random_page_cost = 1.1; SET plan_cache_mode = force_generic_plan; SET jit = off;"
    "SET max_parallel_workers_per_gather = 0;"
    "SELECT set_config('synchronous_commit', 'on', false)"
    " WHERE current_setting('synchronous_commit') = 'off';";

/* Creates the table database_state and the function count_commit, which is the last statement of
 * every transaction that holds the write lock. The leader's lease holds an advisory lock named by
 * its token, so if count_commit can take that lock, the lease is gone and the commit is refused. */
static const char own_objects[] =
    "CREATE TABLE IF NOT EXISTS database_state(one boolean PRIMARY KEY DEFAULT true CHECK(one),"
    " format bigint NOT NULL, commits bigint NOT NULL);"
    "INSERT INTO database_state VALUES(true, 0, 0) ON CONFLICT DO NOTHING;"
    "CREATE OR REPLACE FUNCTION count_commit(token bigint) RETURNS bigint LANGUAGE plpgsql AS $$"
    " BEGIN IF token <> 0 AND pg_try_advisory_xact_lock_shared(" LOCK_TOKEN_CLASS ", token::int)"
    " THEN RAISE 'this process is no longer the leader'; END IF;"
    " IF pg_current_xact_id_if_assigned() IS NOT NULL THEN"
    " UPDATE database_state SET commits = commits + 1 WHERE one; END IF;"
    " RETURN (SELECT commits FROM database_state WHERE one); END $$;";

static int64_t now_ms(void)
{
    struct timespec now;
    clock_gettime(CLOCK_MONOTONIC, &now);
    return (int64_t)now.tv_sec * 1000 + now.tv_nsec / 1000000;
}

static enum status need_schema(struct postgres *self)
{
    struct connection *connection = &self->pipeline.connection;
    int64_t is_there = 0;
    enum status status = connection_run(
        connection, "SELECT count(to_regclass('" POSTGRES_SCHEMA ".database_state'))", &is_there);
    /* If the table exists, reading it tests that the user has the rights to it. */
    if (status != OK || is_there) {
        return status == OK ? connection_run(connection, "TABLE database_state", nullptr) : status;
    }
    if (!self->options.may_create || self->pipeline.session > 0) {
        snprintf(connection->problem, sizeof connection->problem,
                 "the PostgreSQL database has no hub's tables; check its name in the URL, or fill "
                 "it with yizhanctl setup, migrate or restore");
        return ERR_NOT_FOUND;
    }
    SCOPED_BUF script = {};
    buf_printf(&script,
               "SELECT pg_advisory_xact_lock(" LOCK_WRITE ");"
               "CREATE SCHEMA IF NOT EXISTS " POSTGRES_SCHEMA ";%s%s",
               dialect_functions, own_objects);
    status = connection_run(connection, script.data, nullptr);
    return status;
}

enum status postgres_connect(struct postgres *self)
{
    struct connection *connection = &self->pipeline.connection;
    enum status status = connection_open(connection, self->url);
    status = status == OK ? connection_run(connection, settings, nullptr) : status;
    status = status == OK ? need_schema(self) : status;
    if (status == OK && self->options.is_read_only) {
        status = connection_run(connection, "SET default_transaction_read_only = on", nullptr);
    }
    if (status == OK && !self->options.is_read_only && self->options.lease_token == 0) {
        /* A timeout stops a suspended yizhanctl from keeping the write lock. A leader needs none,
         * because its successor ends its connections if it freezes. */
        status =
            connection_run(connection, "SET idle_in_transaction_session_timeout = '1min'", nullptr);
    }
    if (status == OK && self->options.lease_token != 0) {
        status = connection_run(
            connection, "SELECT pg_advisory_lock_shared(" LOCK_CLASS ", " LOCK_FENCED_ID ")",
            nullptr);
    }
    if (status != OK) {
        connection_close(connection);
        return status;
    }
    pipeline_begin(&self->pipeline);
    /* Forget the commit counter, because the new connection may be to another server with another
     * history. */
    self->commits = -1;
    self->pipeline.cache = self->options.cache;
    if (self->options.cache != nullptr && self->pipeline.session > 1) {
        cache_empty(self->options.cache);
    }
    self->is_outage_logged = false;
    return OK;
}

static bool is_interrupted(const struct connection *connection)
{
    return connection->interrupt != nullptr && atomic_load(connection->interrupt);
}

void postgres_reconnect(struct postgres *self)
{
    struct connection *connection = &self->pipeline.connection;
    if (self->transaction != TRANSACTION_NONE || self->pipeline.sent_len > 0) {
        return;
    }
    /* Read twice, because a server that has ended an idle connection first sends its reason and
     * then closes the socket. */
    for (int reads = 0; reads < 2 && connection->handle != nullptr; reads++) {
        struct pollfd input = {.fd = connection->pq.socket(connection->handle), .events = POLLIN};
        if (poll(&input, 1, 0) <= 0) {
            return;
        }
        if (!connection->pq.consumeInput(connection->handle)) {
            connection_close(connection);
        }
    }
    if (connection->handle == nullptr && !is_interrupted(connection) &&
        now_ms() >= self->retry_ms && postgres_connect(self) != OK) {
        self->retry_ms = now_ms() + RETRY_PAUSE_MS;
        if (!self->is_outage_logged) {
            LOG_ERR("%s", connection->problem);
        }
        self->is_outage_logged = true;
    }
}

bool postgres_await(struct postgres *self)
{
    const struct connection *connection = &self->pipeline.connection;
    enum status status = pipeline_await(&self->pipeline);
    self->has_unchecked = false;
    if (status == OK) {
        return true;
    }
    if (!self->is_outage_logged && !is_interrupted(connection)) {
        LOG_ERR("%s in: %.400s", connection->problem, self->pipeline.failed_sql);
    }
    self->is_outage_logged = connection->handle == nullptr;
    if (connection->handle == nullptr && self->options.lease_lost != nullptr &&
        !self->options.is_read_only) {
        atomic_store(self->options.lease_lost, true);
    }
    memo_note_write(&self->clock, nullptr);
    db_fail(&self->db, status);
    return false;
}

static void send_plain(struct postgres *self, const char *sql)
{
    pipeline_send(&self->pipeline, (struct command){.sql = sql}, nullptr);
}

/* Returns the number in the result's first cell, or -1 if it has no row, and frees the result. */
static int64_t take_number(struct postgres *self, PGresult *result)
{
    const struct libpq *pq = &self->pipeline.connection.pq;
    int64_t number = pq->ntuples(result) > 0 ? cell_int((struct cell){pq, result, 0, 0}) : -1;
    pq->clear(result);
    return number;
}

static bool read_commits(struct postgres *self)
{
    PGresult *result = nullptr;
    pipeline_send(&self->pipeline,
                  (struct command){.sql = "SELECT commits FROM database_state WHERE one",
                                   .prepared = &self->read_commits,
                                   .result = &result},
                  nullptr);
    bool is_read = postgres_await(self);
    int64_t commits = take_number(self, result);
    self->data_version += commits != self->commits;
    self->commits = commits;
    return is_read;
}

bool postgres_uses_cache(const struct postgres *self)
{
    return self->options.cache != nullptr && self->commits >= 0 &&
           self->transaction == (self->options.is_read_only ? TRANSACTION_READ : TRANSACTION_WRITE);
}

int64_t postgres_data_version(struct postgres *self)
{
    if (self->transaction != TRANSACTION_WRITE && !postgres_uses_cache(self)) {
        postgres_reconnect(self);
        read_commits(self);
    }
    return self->data_version;
}

bool postgres_begin(struct postgres *self, enum transaction kind)
{
    bool is_new = self->transaction == TRANSACTION_NONE;
    postgres_reconnect(self);
    memo_note_write(&self->clock, nullptr);
    footprint_fini(&self->written);
    if (self->options.cache != nullptr) {
        cache_set_time(self->options.cache, now_ms());
    }
    /* A writer uses READ COMMITTED, because it must see what was committed while it waited for the
     * lock. */
    if (is_new) {
        send_plain(self, kind == TRANSACTION_WRITE ? "BEGIN ISOLATION LEVEL READ COMMITTED"
                                                   : "BEGIN ISOLATION LEVEL REPEATABLE READ");
    }
    self->transaction = kind;
    if (kind == TRANSACTION_READ && self->options.cache != nullptr && self->options.is_read_only) {
        return read_commits(self);
    }
    if (kind == TRANSACTION_READ) {
        return true;
    }
    pipeline_send(&self->pipeline,
                  (struct command){.sql = "SELECT pg_advisory_xact_lock(" LOCK_WRITE ")",
                                   .prepared = &self->take_lock},
                  nullptr);
    bool has_lock = read_commits(self);
    self->pipeline.next_commit = self->commits + 1;
    if (!has_lock && is_new) {
        postgres_rollback(self);
    }
    return has_lock;
}

void postgres_commit(struct postgres *self)
{
    PGresult *result = nullptr;
    bool is_at_stake =
        self->transaction == TRANSACTION_WRITE && self->pipeline.connection.handle != nullptr;
    if (self->transaction == TRANSACTION_WRITE) {
        /* count_commit also fails after an earlier error in the transaction, whereas COMMIT would
         * silently roll back. */
        struct parameters token;
        parameters_encode(&(struct db_value){.type = 'i', .number = self->options.lease_token}, 1,
                          &token);
        pipeline_send(&self->pipeline,
                      (struct command){.sql = "SELECT count_commit($1)",
                                       .prepared = &self->count_commit,
                                       .result = &result},
                      &token);
        buf_fini(&token.bytes);
    }
    send_plain(self, "COMMIT");
    bool is_done = postgres_await(self);
    int64_t commits = take_number(self, result);
    if (is_done && self->transaction == TRANSACTION_WRITE && self->options.cache != nullptr) {
        cache_note_commit(self->options.cache, self->commits, commits);
    }
    if (is_done) {
        self->commits = self->transaction == TRANSACTION_WRITE ? commits : self->commits;
        self->transaction = TRANSACTION_NONE;
    } else if (is_at_stake && self->pipeline.connection.handle == nullptr) {
        LOG_ERR("PostgreSQL did not confirm a commit, so that change may or may not be stored");
    }
}

void postgres_rollback(struct postgres *self)
{
    /* Wait for the results first, because the server would skip a ROLLBACK that follows a failure
     * in the same pipeline. */
    postgres_await(self);
    if (self->pipeline.connection.handle != nullptr) {
        send_plain(self, "ROLLBACK");
        postgres_await(self);
    }
    self->transaction = TRANSACTION_NONE;
}

enum status postgres_drop_schema(const char *url, char *why, size_t why_size)
{
    struct connection connection = {};
    enum status status = connection_open(&connection, url);
    if (status == OK) {
        status = connection_run(&connection, "DROP SCHEMA IF EXISTS " POSTGRES_SCHEMA " CASCADE",
                                nullptr);
    }
    snprintf(why, why_size, "%s", connection.problem);
    connection_close(&connection);
    return status;
}
