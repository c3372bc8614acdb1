#include "core/store/database/transfer.h"

#include <assert.h>

#include "base/arena.h"
#include "base/buf.h"
#include "base/hash.h"
#include "base/scope.h"
#include "base/str.h"
#include "core/store/database/schema.h"

struct table {
    const char *name, *select, *insert;
    char types[DB_VALUES_MAX];
    int columns;
    struct table *next;
};

static char letter_of_type(const char *type)
{
    if (str_equal(type, "INTEGER")) {
        return 'i';
    }
    return str_equal(type, "TEXT") ? 's' : 'b';
}

static struct table *describe_table(struct db *model, const char *name, struct arena *arena)
{
    struct table *table = arena_alloc(arena, sizeof *table);
    const char *names = "", *places = "";
    *table = (struct table){.name = arena_strdup(arena, name)};
    struct query *query =
        db_query(model, "SELECT name, type FROM pragma_table_info(?1) ORDER BY cid", "s", name);
    while (query_next(query)) {
        const char *type = query_text(query, 1), *comma = table->columns > 0 ? ", " : "";
        assert(table->columns < DB_VALUES_MAX);
        table->types[table->columns++] = letter_of_type(type);
        names = arena_printf(arena, "%s%s%s", names, comma, query_text(query, 0));
        places = arena_printf(arena, "%s%s?%d", places, comma, table->columns);
    }
    table->select = arena_printf(arena, "SELECT %s FROM %s", names, name);
    table->insert = arena_printf(arena, "INSERT INTO %s(%s) VALUES(%s)", name, names, places);
    return table;
}

/* Lists the schema's tables. Those that refer to other tables come last. */
static const struct table *list_tables(struct arena *arena)
{
    struct table *first = nullptr, **end = &first;
    struct db *model = schema_open_model(schema_version_latest());
    struct query *query = db_query(model,
                                   "SELECT name FROM sqlite_schema WHERE type = 'table'"
                                   " ORDER BY sql LIKE '%REFERENCES%', name",
                                   "");
    while (query_next(query)) {
        *end = describe_table(model, query_text(query, 0), arena);
        end = &(*end)->next;
    }
    assert(first != nullptr);
    db_close(model);
    return first;
}

/* Reads one column's value. A text's `len` is set too, so that a comparison notices a NUL inside
 * it. */
static struct db_value read_value(struct query *query, int column, char type)
{
    struct db_value value = {.type = type, .is_null = query_is_null(query, column), .bytes = ""};
    if (type == 'i') {
        value.number = query_int(query, column);
        return value;
    }
    const void *bytes = query_blob(query, column, &value.len);
    if (value.len > 0) {
        value.bytes = type == 's' ? query_text(query, column) : bytes;
    }
    return value;
}

static enum status check_both(struct db *one, struct db *other, const struct table *table,
                              char *why, size_t why_size)
{
    enum status status = db_status(one) != OK ? db_status(one) : db_status(other);
    if (status != OK) {
        snprintf(why, why_size, "the table %s cannot be copied: %s", table->name,
                 status_text(status));
    }
    return status;
}

enum status transfer_copy(struct db *from, struct db *to, char *why, size_t why_size)
{
    SCOPED_ARENA arena = {};
    enum status status = OK;
    for (const struct table *table = list_tables(&arena); table != nullptr && status == OK;
         table = table->next) {
        struct query *query = db_scan(from, table->select, "");
        while (query_next(query)) {
            struct db_value values[DB_VALUES_MAX] = {};
            for (int i = 0; i < table->columns; i++) {
                values[i] = read_value(query, i, table->types[i]);
            }
            db_run_values(to, table->insert, values, table->columns);
        }
        db_forget(from, table->select);
        db_forget(to, table->insert);
        status = check_both(from, to, table, why, why_size);
    }
    return status;
}

/* A table's digest: its number of rows and the sum of their hashes, which does not depend on their
 * order. */
struct digest {
    int64_t rows;
    uint64_t sum;
};

static struct digest digest_table(struct db *db, const struct table *table)
{
    struct digest digest = {};
    struct query *query = db_scan(db, table->select, "");
    for (; query_next(query); digest.rows++) {
        uint64_t hash = HASH_BEGIN;
        for (int i = 0; i < table->columns; i++) {
            struct db_value value = read_value(query, i, table->types[i]);
            hash = hash_word(hash_word(hash, value.is_null), (uint64_t)value.number);
            hash = hash_words(hash, value.bytes, value.len);
        }
        digest.sum += hash;
    }
    db_forget(db, table->select);
    return digest;
}

enum status transfer_compare(struct db *one, struct db *other, struct transfer_count *count,
                             char *why, size_t why_size)
{
    SCOPED_ARENA arena = {};
    SCOPED_BUF unequal = {};
    enum status status = OK;
    *count = (struct transfer_count){};
    for (const struct table *table = list_tables(&arena); table != nullptr && status == OK;
         table = table->next) {
        struct digest first = digest_table(one, table), second = digest_table(other, table);
        status = check_both(one, other, table, why, why_size);
        if (first.rows != second.rows || first.sum != second.sum) {
            buf_printf(&unequal, "%s%s", unequal.len > 0 ? ", " : "", table->name);
        }
        count->tables++;
        count->rows += first.rows;
    }
    if (status == OK && unequal.len > 0) {
        snprintf(why, why_size, "the two databases differ in these tables: %s", unequal.data);
        status = ERR_CONFLICT;
    }
    return status;
}
