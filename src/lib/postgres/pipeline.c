#include "lib/postgres/pipeline.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

constexpr int BINARY = 1;

void pipeline_begin(struct pipeline *self)
{
    self->session++;
    if (!self->connection.pq.enterPipelineMode(self->connection.handle)) {
        connection_close(&self->connection);
    }
}

static void take_result(struct pipeline *self, const struct command *command)
{
    struct connection *connection = &self->connection;
    PGresult *result = connection_next_result(connection);
    if (self->status == OK) {
        self->status = connection_check(connection, result);
        self->failed_sql = command->sql;
    }
    if (self->status != OK && command->is_preparation) {
        command->prepared->session = 0;
    }
    if (command->counts_changes) {
        self->changes =
            self->status == OK ? strtoll(connection->pq.cmdTuples(result), nullptr, 10) : 0;
        self->total_changes += self->changes;
    }
    if (self->cache != nullptr && command->writes != nullptr &&
        (!command->counts_changes || self->changes > 0)) {
        cache_note_write(self->cache, command->writes, self->next_commit);
    }
    if (self->status == OK && command->result != nullptr) {
        *command->result = result;
    } else {
        connection->pq.clear(result);
    }
    connection->pq.clear(connection_next_result(connection)); /* the NULL that ends a command */
}

static void take_results(struct pipeline *self)
{
    struct connection *connection = &self->connection;
    if (connection->handle != nullptr && !connection->pq.pipelineSync(connection->handle)) {
        connection_close(connection);
    }
    for (int i = 0; i < self->sent_len; i++) {
        take_result(self, &self->sent[i]);
    }
    PGresult *end = connection_next_result(connection);
    if (connection->pq.resultStatus(end) != PGRES_PIPELINE_SYNC) {
        /* An error may follow the last result, while the server fills a held cursor. */
        self->status = self->status == OK ? connection_check(connection, end) : self->status;
        connection_close(connection);
    }
    connection->pq.clear(end);
    self->sent_len = 0;
    self->round_trips++;
}

static bool transmit(struct pipeline *self, const struct command *command,
                     const struct parameters *given)
{
    const struct libpq *pq = &self->connection.pq;
    PGconn *handle = self->connection.handle;
    struct prepared *prepared = command->prepared;
    if (prepared != nullptr && prepared->session != self->session) {
        snprintf(prepared->name, sizeof prepared->name, "s%" PRId64, ++self->names);
        memcpy(prepared->types, given->types, sizeof prepared->types);
        prepared->session = self->session;
        self->sent[self->sent_len++] =
            (struct command){.sql = command->sql, .prepared = prepared, .is_preparation = true};
        if (!pq->sendPrepare(handle, prepared->name, command->sql, given->n, given->types)) {
            return false;
        }
    }
    if (prepared != nullptr && memcmp(prepared->types, given->types, sizeof prepared->types) == 0) {
        return pq->sendQueryPrepared(handle, prepared->name, given->n, given->values,
                                     given->lengths, given->formats, BINARY);
    }
    return pq->sendQueryParams(handle, command->sql, given->n, given->types, given->values,
                               given->lengths, given->formats, BINARY);
}

void pipeline_send(struct pipeline *self, struct command command,
                   const struct parameters *parameters)
{
    static const struct parameters none;
    if (self->sent_len + 2 > PIPELINE_MAX) {
        take_results(self);
    }
    if (self->status != OK) {
        return;
    }
    if (self->connection.handle != nullptr &&
        !transmit(self, &command, parameters != nullptr ? parameters : &none)) {
        connection_close(&self->connection);
    }
    self->sent[self->sent_len++] = command;
}

enum status pipeline_await(struct pipeline *self)
{
    if (self->sent_len > 0) {
        take_results(self);
    }
    enum status status = self->status;
    self->status = OK;
    return status;
}
