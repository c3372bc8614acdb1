/* Runs the statements of lib/db on PostgreSQL. */
#include "lib/db/engine.h"

#include <assert.h>
#include <inttypes.h>
#include <stdlib.h>

#include "base/arena.h"
#include "base/scope.h"
#include "lib/postgres/session.h"
#include "lib/postgres/set.h"

constexpr int PORTION_ROWS = 256;
/* Limits on the results that are remembered within a transaction in case they are read again. */
constexpr int KEPT_RESULTS_MAX = 64;
constexpr int KEPT_BYTES_MAX = 16 * 1024;

struct statement {
    struct translation translation;
    struct prepared prepared;
    struct set set;
    struct memo memo;
    int64_t memo_filled_by; /* the round trip that brings the last result that was read ahead */
    PGresult *result;       /* NULL: no rows */
    bool is_result_memos;
    struct footprint footprint;
    struct cache_entry *cached; /* If not NULL, this cache entry owns the result. */
    int row;
    int64_t cursor; /* the number of the statement's cursor, or 0 if it has none */
    bool is_cursor_held;
    char digits[DB_VALUES_MAX][CELL_DIGITS_SIZE];
};

static struct postgres *postgres_of(const struct db *db)
{
    return (struct postgres *)db;
}

static const struct libpq *libpq_of(const struct db *db)
{
    return &postgres_of(db)->pipeline.connection.pq;
}

/* ---- running a statement ---- */

static void drop_result(struct postgres *self, struct statement *statement)
{
    if (statement->cached != nullptr) {
        cache_release(self->options.cache, statement->cached);
        statement->cached = nullptr;
    } else if (!statement->is_result_memos) {
        libpq_of(&self->db)->clear(statement->result);
    }
    statement->result = nullptr;
    statement->is_result_memos = false;
    statement->row = -1;
}

static bool fetch_portion(struct postgres *self, struct statement *statement)
{
    char sql[64];
    drop_result(self, statement);
    snprintf(sql, sizeof sql, "FETCH %d FROM c%" PRId64, PORTION_ROWS, statement->cursor);
    pipeline_send(&self->pipeline, (struct command){.sql = sql, .result = &statement->result},
                  nullptr);
    return postgres_await(self);
}

static void open_cursor(struct postgres *self, struct statement *statement,
                        const struct parameters *parameters)
{
    SCOPED_BUF sql = {};
    statement->cursor = ++self->pipeline.names;
    statement->is_cursor_held = self->transaction == TRANSACTION_NONE;
    buf_printf(&sql, "DECLARE c%" PRId64 " NO SCROLL CURSOR %s FOR %s", statement->cursor,
               statement->is_cursor_held ? "WITH HOLD" : "", statement->translation.sql.data);
    pipeline_send(&self->pipeline, (struct command){.sql = sql.data}, parameters);
    if (!fetch_portion(self, statement)) {
        statement->cursor = 0;
    }
}

/* Returns the slot in the statement's memo, its cache of results within this transaction, that
 * holds the result for these parameters, or NULL. Only while reading ahead may that result still be
 * in flight from the server. */
static PGresult **recall(struct postgres *self, struct statement *statement, const struct buf *key)
{
    bool is_stale = memo_is_stale(&statement->memo, &self->clock, &statement->translation);
    if (statement->memo_filled_by > self->pipeline.round_trips &&
        (is_stale || !self->db.is_reading_ahead)) {
        is_stale = !postgres_await(self) || is_stale;
    }
    if (is_stale) {
        memo_empty(&statement->memo, libpq_of(&self->db));
    }
    return memo_find(&statement->memo, key);
}

static void read_ahead(struct postgres *self, struct statement *statement, struct command command,
                       const struct parameters *parameters)
{
    assert(statement->translation.kind == SQL_READ);
    if (recall(self, statement, &parameters->bytes) != nullptr || self->db.status != OK) {
        return;
    }
    command.result = memo_add(&statement->memo, &self->clock, &parameters->bytes);
    if (command.result != nullptr) {
        pipeline_send(&self->pipeline, command, parameters);
        statement->memo_filled_by = self->pipeline.round_trips + 1;
        self->has_unchecked = true;
    }
}

/* Tries to answer a read from the statement's batched results (set.h). Returns false if the
 * statement has to be run by itself. */
static bool read_from_set(struct postgres *self, struct statement *statement,
                          const struct parameters *parameters)
{
    statement->result = set_find(&statement->set, libpq_of(&self->db), parameters);
    if (statement->result == nullptr && self->db.is_rehearsing && !self->db.has_missed) {
        self->db.has_missed =
            set_add(&self->sets, &statement->set, statement->translation.sql.data, parameters);
    }
    return statement->result != nullptr || self->db.has_missed;
}

static void run_read(struct postgres *self, struct statement *statement, struct command command,
                     const struct parameters *parameters)
{
    bool may_remember = self->transaction != TRANSACTION_NONE && command.result != nullptr;
    PGresult **known = may_remember ? recall(self, statement, &parameters->bytes) : nullptr;
    if (self->db.status != OK) {
        return; /* An earlier statement has failed, and its status must stay. */
    }
    if (known != nullptr && *known != nullptr) {
        statement->result = *known;
        statement->is_result_memos = true;
        return;
    }
    if (may_remember && read_from_set(self, statement, parameters)) {
        return;
    }
    pipeline_send(&self->pipeline, command, parameters);
    if (postgres_await(self) && may_remember && statement->memo.len < KEPT_RESULTS_MAX &&
        parameters->bytes.len + libpq_of(&self->db)->resultMemorySize(statement->result) <=
            KEPT_BYTES_MAX) {
        *memo_add(&statement->memo, &self->clock, &parameters->bytes) = statement->result;
        statement->is_result_memos = true;
    }
}

static void run_write(struct postgres *self, struct statement *statement, struct command command,
                      const struct parameters *parameters)
{
    bool is_alone = self->transaction == TRANSACTION_NONE;
    if (self->transaction != TRANSACTION_WRITE && !postgres_begin(self, TRANSACTION_WRITE)) {
        return;
    }
    footprint_add_tables(&self->written, &statement->footprint);
    command.writes = &statement->footprint;
    command.counts_changes = statement->translation.kind == SQL_WRITE;
    pipeline_send(&self->pipeline, command, parameters);
    /* A savepoint needs no check of its own. Only a lost connection makes it fail, and then the
     * commit fails too. */
    if (statement->translation.kind != SQL_SAVEPOINT) {
        memo_note_write(&self->clock, &statement->translation);
        self->has_unchecked = true;
    }
    if (is_alone) {
        postgres_commit(self);
        if (self->transaction != TRANSACTION_NONE) {
            drop_result(self, statement);
            postgres_rollback(self);
        }
    } else if (command.result != nullptr || !self->db.is_batch) {
        postgres_await(self);
    }
}

static void run(struct postgres *self, struct statement *statement, struct prepared *prepared,
                const struct parameters *parameters, enum db_rows rows)
{
    enum sql_kind kind = statement->translation.kind;
    struct command command = {.sql = statement->translation.sql.data,
                              .prepared = prepared,
                              .result = rows != DB_ROWS_NONE ? &statement->result : nullptr};
    postgres_reconnect(self);
    if (kind != SQL_READ) {
        assert(!self->db.is_rehearsing);
        sets_drop(&self->sets, libpq_of(&self->db));
    }
    if (self->db.is_reading_ahead) {
        read_ahead(self, statement, command, parameters);
    } else if (kind == SQL_BEGIN_READ || kind == SQL_BEGIN_WRITE) {
        if (self->transaction != TRANSACTION_NONE) {
            /* SQLite also refuses to begin a transaction inside another. */
            db_fail(&self->db, ERR_DB);
        } else {
            postgres_begin(self, kind == SQL_BEGIN_READ ? TRANSACTION_READ : TRANSACTION_WRITE);
        }
    } else if (kind == SQL_COMMIT) {
        postgres_commit(self);
    } else if (kind == SQL_ROLLBACK) {
        postgres_rollback(self);
    } else if (kind == SQL_READ && rows == DB_ROWS_IN_PORTIONS) {
        open_cursor(self, statement, parameters);
    } else if (kind == SQL_READ) {
        run_read(self, statement, command, parameters);
    } else if (kind != SQL_EMPTY) {
        run_write(self, statement, command, parameters);
    }
}

static void run_cached(struct postgres *self, struct statement *statement,
                       const struct parameters *parameters)
{
    struct cache_question question = {&statement->footprint, &parameters->bytes, self->commits};
    statement->cached = cache_find(self->options.cache, question, &statement->result);
    if (statement->cached == nullptr) {
        run(self, statement, &statement->prepared, parameters, DB_ROWS_ALL);
        if (statement->result != nullptr && self->db.status == OK) {
            cache_add(self->options.cache, question, libpq_of(&self->db), statement->result);
        }
    } else if (self->db.is_reading_ahead) {
        drop_result(self, statement);
    }
}

/* ---- the engine's functions ---- */

static void *prepare(struct db *db, const char *sql)
{
    struct statement *statement = xalloc(sizeof *statement);
    const char *rest = dialect_translate(sql, &statement->translation);
    assert(rest[0] == '\0');
    statement->footprint =
        footprint_make(&statement->translation, postgres_of(db)->options.uncached);
    statement->row = -1;
    return statement;
}

static void finalize(struct query *query)
{
    SCOPED_FREE struct statement *statement = query->statement;
    /* Wait for pending results first, because the pipeline may still point to this statement. */
    postgres_await(postgres_of(query->db));
    drop_result(postgres_of(query->db), statement);
    memo_empty(&statement->memo, libpq_of(query->db));
    sets_drop(&postgres_of(query->db)->sets, libpq_of(query->db));
    buf_fini(&statement->set.sql);
    buf_fini(&statement->translation.sql);
    footprint_fini(&statement->footprint);
}

static void start(struct query *query, const struct db_value *values, int n, enum db_rows rows)
{
    struct statement *statement = query->statement;
    struct parameters parameters;
    parameters_encode(values, n, &parameters);
    if (postgres_uses_cache(postgres_of(query->db)) && rows == DB_ROWS_ALL &&
        statement->translation.kind == SQL_READ &&
        !footprint_shares_table(&postgres_of(query->db)->written, &statement->footprint)) {
        run_cached(postgres_of(query->db), statement, &parameters);
    } else {
        run(postgres_of(query->db), statement, &statement->prepared, &parameters, rows);
    }
    buf_fini(&parameters.bytes);
}

static bool step(struct query *query)
{
    struct statement *statement = query->statement;
    if (statement->cursor != 0 && statement->row + 1 == PORTION_ROWS &&
        (db_status(query->db) == OK || !query->db->is_batch)) {
        fetch_portion(postgres_of(query->db), statement);
    }
    return ++statement->row < libpq_of(query->db)->ntuples(statement->result);
}

static void reset(struct query *query)
{
    struct postgres *self = postgres_of(query->db);
    struct statement *statement = query->statement;
    drop_result(self, statement);
    /* Only a held cursor must be closed. Any other cursor ends with its transaction. */
    if (statement->cursor != 0 && statement->is_cursor_held) {
        char sql[32];
        snprintf(sql, sizeof sql, "CLOSE c%" PRId64, statement->cursor);
        pipeline_send(&self->pipeline, (struct command){.sql = sql}, nullptr);
        postgres_await(self);
    }
    statement->cursor = 0;
}

static struct cell cell_of(const struct query *query, int column)
{
    const struct statement *statement = query->statement;
    return (struct cell){libpq_of(query->db), statement->result, statement->row, column};
}

static bool column_is_null(struct query *query, int column)
{
    struct cell cell = cell_of(query, column);
    return cell.pq->getisnull(cell.result, cell.row, column);
}

static int64_t column_int(struct query *query, int column)
{
    return column_is_null(query, column) ? 0 : cell_int(cell_of(query, column));
}

static const char *column_text(struct query *query, int column)
{
    struct statement *statement = query->statement;
    assert(column < DB_VALUES_MAX);
    return column_is_null(query, column)
               ? ""
               : cell_text(cell_of(query, column), statement->digits[column]);
}

static const void *column_blob(struct query *query, int column, size_t *len)
{
    struct cell cell = cell_of(query, column);
    *len = (size_t)cell.pq->getlength(cell.result, cell.row, column);
    return *len > 0 ? cell.pq->getvalue(cell.result, cell.row, column) : nullptr;
}

static void script(struct db *db, const char *sql)
{
    static const struct parameters none;
    while (sql[0] != '\0' && db->status == OK) {
        struct statement statement = {};
        sql = dialect_translate(sql, &statement.translation);
        statement.footprint = footprint_make(&statement.translation, nullptr);
        run(postgres_of(db), &statement, nullptr, &none, DB_ROWS_NONE);
        postgres_await(postgres_of(db));
        footprint_fini(&statement.footprint);
        buf_fini(&statement.translation.sql);
    }
}

static void await(struct db *db)
{
    if (postgres_of(db)->has_unchecked) {
        postgres_await(postgres_of(db));
    }
}

static int64_t changes(struct db *db)
{
    await(db);
    return postgres_of(db)->pipeline.changes;
}

static int64_t own_changes(struct db *db)
{
    await(db);
    return postgres_of(db)->pipeline.total_changes;
}

static int64_t data_version(struct db *db)
{
    return postgres_data_version(postgres_of(db));
}

static bool in_transaction(const struct db *db)
{
    return postgres_of(db)->transaction != TRANSACTION_NONE;
}

static void interrupt_on(struct db *db, atomic_bool *flag)
{
    postgres_of(db)->pipeline.connection.interrupt = flag;
}

static bool takes_sets(const struct db *db)
{
    return postgres_of(db)->transaction == TRANSACTION_READ && !db->is_reading_ahead;
}

static bool run_sets(struct db *db)
{
    struct postgres *self = postgres_of(db);
    sets_send(self->sets, &self->pipeline);
    bool has_run = postgres_await(self);
    sets_receive(self->sets, libpq_of(db));
    return has_run;
}

static size_t seek(struct query *query, int row)
{
    struct statement *statement = query->statement;
    statement->row = row;
    return (size_t)libpq_of(query->db)->ntuples(statement->result);
}

static void disconnect(struct db *db)
{
    connection_close(&postgres_of(db)->pipeline.connection);
    footprint_fini(&postgres_of(db)->written);
    free(postgres_of(db)->url);
    free(db);
}

static const struct db_engine engine = {
    .prepare = prepare,
    .finalize = finalize,
    .start = start,
    .step = step,
    .reset = reset,
    .column_int = column_int,
    .column_text = column_text,
    .column_blob = column_blob,
    .column_is_null = column_is_null,
    .script = script,
    .changes = changes,
    .data_version = data_version,
    .own_changes = own_changes,
    .in_transaction = in_transaction,
    .interrupt_on = interrupt_on,
    .close = disconnect,
    .await = await,
    .takes_sets = takes_sets,
    .run_sets = run_sets,
    .seek = seek,
};

enum status postgres_open(const struct postgres_options *options, struct db **out, char *why,
                          size_t why_size)
{
    struct postgres *self = xalloc(sizeof *self);
    self->db.engine = &engine;
    self->options = *options;
    self->options.url = self->url = xstrdup(options->url);
    self->pipeline.connection.interrupt = options->lease_lost;
    enum status status = postgres_connect(self);
    if (status != OK) {
        snprintf(why, why_size, "%s", self->pipeline.connection.problem);
        disconnect(&self->db);
        return status;
    }
    *out = &self->db;
    return OK;
}

bool postgres_is_engine_of(const struct db *db)
{
    return db->engine == &engine;
}

int64_t postgres_round_trips(const struct db *db)
{
    return postgres_of(db)->pipeline.round_trips;
}
