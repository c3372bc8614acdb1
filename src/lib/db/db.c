#include "lib/db/db.h"

#include <assert.h>
#include <stdarg.h>
#include <stdlib.h>

#include "base/arena.h"
#include "base/scope.h"
#include "lib/db/engine.h"
#include "lib/db/read_ahead.h"

static void drop_query(struct query **link)
{
    SCOPED_FREE struct query *query = *link;
    *link = query->next;
    query->db->engine->finalize(query);
}

void db_close(struct db *db)
{
    if (db == nullptr) {
        return;
    }
    for (int i = 0; i < DB_BUCKETS; i++) {
        while (db->buckets[i] != nullptr) {
            drop_query(&db->buckets[i]);
        }
    }
    db->engine->close(db);
}

void db_fail(struct db *db, enum status status)
{
    db->status = status;
    db->failures += status != ERR_DB ? 1 : 0;
    db->errors++;
}

enum status db_status(struct db *db)
{
    if (db->engine->await != nullptr) {
        db->engine->await(db);
    }
    return db->status;
}

void db_clear(struct db *db)
{
    (void)db_status(db);
    db->status = OK;
}

int64_t db_failures(const struct db *db)
{
    return db->failures;
}

int64_t db_errors(const struct db *db)
{
    return db->errors;
}

void db_set_batch(struct db *db, bool is_batch)
{
    db->is_batch = is_batch;
}

/* Looks up a cached query by the address of its SQL text. Returns the link that points to it, or
 * else the end of its hash bucket. */
static struct query **find_link(struct db *db, const char *sql)
{
    struct query **link = &db->buckets[(size_t)((uintptr_t)sql >> 3) * 2654435761U % DB_BUCKETS];
    while (*link != nullptr && (*link)->sql != sql) {
        link = &(*link)->next;
    }
    return link;
}

void db_forget(struct db *db, const char *sql)
{
    struct query **link = find_link(db, sql);
    if (*link != nullptr) {
        drop_query(link);
    }
}

static struct query *start(struct db *db, const char *sql, const struct db_value *values, int n,
                           enum db_rows rows)
{
    if (db->status != OK && db->is_batch) {
        db_fail(db, db->status);
        return nullptr;
    }
    db->status = OK;
    struct query **link = find_link(db, sql);
    if (*link == nullptr) {
        void *statement = db->engine->prepare(db, sql);
        if (statement == nullptr) {
            return nullptr;
        }
        *link = xalloc(sizeof **link);
        **link = (struct query){.db = db, .sql = sql, .statement = statement};
    }
    struct query *query = *link;
    assert(!query->is_active);
    db->engine->start(query, values, n, rows);
    query->is_active = true;
    query->has_given_row = false;
    return query;
}

static struct query *start_listed(struct db *db, const char *sql, const char *types, va_list args,
                                  enum db_rows rows)
{
    struct db_value values[DB_VALUES_MAX];
    int n = 0;
    /* Without this, gcc warns that an empty list is uninitialised. */
    values[0] = (struct db_value){};
    for (; types[n] != '\0'; n++) {
        assert(n < DB_VALUES_MAX);
        struct db_value *value = &values[n];
        *value = (struct db_value){.type = types[n]};
        if (value->type == 'i') {
            value->number = va_arg(args, int64_t);
        } else if (value->type == 's') {
            value->bytes = va_arg(args, const char *);
        } else if (value->type == 'b') {
            value->bytes = va_arg(args, const void *);
            value->len = va_arg(args, size_t);
        } else {
            assert(value->type == 'n');
        }
        value->is_null = value->type != 'i' && value->bytes == nullptr;
    }
    return start(db, sql, values, n, rows);
}

bool query_next(struct query *query)
{
    if (query == nullptr || !query->is_active) {
        return false;
    }
    if ((query->has_given_row && arena_budget_is_spent()) || !query->db->engine->step(query)) {
        query_end(query);
        return false;
    }
    query->has_given_row = true;
    return true;
}

void query_end(struct query *query)
{
    if (query != nullptr && query->is_active) {
        query->is_active = false;
        query->db->engine->reset(query);
    }
}

void(db_run)(struct db *db, const char *sql, const char *types, ...)
{
    va_list args;
    va_start(args, types);
    struct query *query = start_listed(db, sql, types, args, DB_ROWS_NONE);
    va_end(args);
    while (query_next(query)) {
    }
}

void db_run_values(struct db *db, const char *sql, const struct db_value *values, int n)
{
    struct query *query = start(db, sql, values, n, DB_ROWS_NONE);
    while (query_next(query)) {
    }
}

struct query *(db_query)(struct db * db, const char *sql, const char *types, ...)
{
    va_list args;
    va_start(args, types);
    struct query *query = start_listed(db, sql, types, args, DB_ROWS_ALL);
    va_end(args);
    return query;
}

struct query *(db_scan)(struct db * db, const char *sql, const char *types, ...)
{
    va_list args;
    va_start(args, types);
    struct query *query = start_listed(db, sql, types, args, DB_ROWS_IN_PORTIONS);
    va_end(args);
    return query;
}

int64_t(db_int)(struct db *db, int64_t otherwise, const char *sql, const char *types, ...)
{
    va_list args;
    va_start(args, types);
    struct query *query = start_listed(db, sql, types, args, DB_ROWS_ALL);
    va_end(args);
    int64_t value = otherwise;
    if (query_next(query)) {
        value = query_is_null(query, 0) ? otherwise : query_int(query, 0);
        query_end(query);
    }
    return value;
}

int64_t query_int(struct query *query, int column)
{
    return query->db->engine->column_int(query, column);
}

const char *query_text(struct query *query, int column)
{
    return query->db->engine->column_text(query, column);
}

const void *query_blob(struct query *query, int column, size_t *len)
{
    return query->db->engine->column_blob(query, column, len);
}

bool query_is_null(struct query *query, int column)
{
    return query->db->engine->column_is_null(query, column);
}

void db_script(struct db *db, const char *sql)
{
    if (db->status == OK) {
        db->engine->script(db, sql);
    }
}

int64_t db_changes(struct db *db)
{
    return db->engine->changes(db);
}

int64_t db_data_version(struct db *db)
{
    return db->engine->data_version(db);
}

int64_t db_own_changes(struct db *db)
{
    return db->engine->own_changes(db);
}

bool db_in_transaction(const struct db *db)
{
    return db->engine->in_transaction(db);
}

void db_reuse_results(struct db *db)
{
    if (db->engine->reuse_results != nullptr) {
        db->engine->reuse_results(db);
    }
}

bool db_log_is_long(struct db *db)
{
    return db->engine->log_is_long != nullptr && db->engine->log_is_long(db);
}

bool db_empty_log(struct db *db)
{
    return db->engine->empty_log == nullptr || db->engine->empty_log(db);
}

void db_interrupt_on(struct db *db, atomic_bool *flag)
{
    db->engine->interrupt_on(db, flag);
}

bool db_read_ahead_begin(struct db *db)
{
    assert(!db->is_reading_ahead);
    db->is_reading_ahead = db->engine->await != nullptr && db_in_transaction(db);
    return db->is_reading_ahead;
}

void db_read_ahead_end(struct db *db)
{
    db->is_reading_ahead = false;
}
