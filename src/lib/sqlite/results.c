#include "lib/sqlite/results.h"

#include <stdlib.h>
#include <string.h>

#include "base/arena.h"
#include "base/hash.h"
#include "base/scope.h"

/* These limits keep one long result from filling the whole cache. A cached value takes about
 * VALUE_BYTES in addition to its text. */
constexpr int BYTES_MAX = 6 << 20;
constexpr int ROWS_MAX = 1024;
constexpr int VALUE_BYTES = 96;

/* The first rows of one statement with one set of parameters. */
struct result {
    struct result *next;
    struct buf values; /* pointers to copies, row after row */
    size_t rows;
    bool is_whole; /* The statement has no further row. */
    size_t key_len;
    char key[];
};

static sqlite3_value **get_values(const struct result *result)
{
    return (sqlite3_value **)(void *)result->values.data;
}

static void drop_all(struct results *results)
{
    for (size_t i = 0; results->bytes > 0 && i < RESULTS_BUCKETS; i++) {
        while (results->buckets[i] != nullptr) {
            SCOPED_FREE struct result *result = results->buckets[i];
            for (size_t k = 0; k < result->values.len / sizeof(sqlite3_value *); k++) {
                sqlite3_value_free(get_values(result)[k]);
            }
            results->buckets[i] = result->next;
            buf_fini(&result->values);
        }
    }
    results->bytes = 0;
}

void results_set_version(struct results *results, int64_t version)
{
    if (version != results->version || results->bytes >= BYTES_MAX) {
        drop_all(results);
    }
    results->version = version;
}

void results_fini(struct results *results)
{
    drop_all(results);
    buf_fini(&results->key);
}

static void write_key(struct buf *key, uint64_t statement, const struct db_value *values, int n)
{
    buf_clear(key);
    buf_put_u64(key, statement);
    for (const struct db_value *value = values; value < values + n; value++) {
        buf_putc(key, value->is_null ? 'n' : value->type);
        if (value->is_null) {
            continue;
        }
        if (value->type == 'i') {
            buf_put_u64(key, (uint64_t)value->number);
        } else {
            buf_put_sized(key, value->bytes,
                          value->type == 's' ? strlen(value->bytes) : value->len);
        }
    }
}

struct results_cursor results_open(struct results *results, uint64_t statement,
                                   const struct db_value *values, int n)
{
    struct buf *key = &results->key;
    write_key(key, statement, values, n);
    struct result **link =
        &results->buckets[hash_words(HASH_BEGIN, key->data, key->len) % RESULTS_BUCKETS];
    while (*link != nullptr &&
           ((*link)->key_len != key->len || memcmp((*link)->key, key->data, key->len) != 0)) {
        link = &(*link)->next;
    }
    if (*link == nullptr && results->bytes < BYTES_MAX) {
        *link = xalloc(sizeof **link + key->len);
        (*link)->key_len = key->len;
        memcpy((*link)->key, key->data, key->len);
        results->bytes += sizeof **link + key->len;
    }
    return (struct results_cursor){.result = *link};
}

/* Copies the statement's current row into the cache, unless the limits are reached or memory runs
 * out. */
static void keep_row(struct results *results, struct result *result, sqlite3_stmt *stmt)
{
    if (result->rows == ROWS_MAX || results->bytes >= BYTES_MAX) {
        return;
    }
    for (int i = 0; i < sqlite3_column_count(stmt); i++) {
        sqlite3_value *copy = sqlite3_value_dup(sqlite3_column_value(stmt, i));
        if (copy == nullptr) {
            /* Mark the cache as full, so that no row is stored after this partial one. */
            results->bytes = BYTES_MAX;
            return;
        }
        int type = sqlite3_value_type(copy);
        buf_append(&result->values, (const void *)&copy, sizeof(sqlite3_value *));
        results->bytes += VALUE_BYTES;
        if (type == SQLITE_TEXT || type == SQLITE_BLOB) {
            results->bytes += (size_t)sqlite3_value_bytes(copy);
        }
    }
    result->rows++;
}

int results_step(struct results *results, struct results_cursor *cursor, sqlite3_stmt *stmt)
{
    struct result *result = cursor->result;
    size_t wanted = cursor->given++;
    cursor->row = nullptr;
    if (wanted < result->rows) {
        cursor->row = get_values(result) + wanted * (size_t)sqlite3_column_count(stmt);
        return SQLITE_ROW;
    }
    if (result->is_whole) {
        return SQLITE_DONE;
    }
    /* An earlier caller may have cached only the first rows. The statement must step past those
     * again to reach the wanted row. */
    int code = SQLITE_ROW;
    for (; code == SQLITE_ROW && cursor->stepped <= wanted; cursor->stepped++) {
        code = sqlite3_step(stmt);
    }
    if (wanted == result->rows && code == SQLITE_ROW) {
        keep_row(results, result, stmt);
    } else if (wanted == result->rows) {
        result->is_whole = code == SQLITE_DONE;
    }
    return code;
}
