#include "lib/postgres/footprint.h"

#include <ctype.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "base/arena.h"
#include "base/hash.h"
#include "base/str.h"

constexpr int DEPTH_MAX = 32;
constexpr int NAME_SIZE = 64;

static const char *const about_server[] = {"pg_", "current_", "information_schema",
                                           "database_state", nullptr};

static const char *next_token(const char *at)
{
    at += dialect_token_len(at);
    return at + strspn(at, " ");
}

static bool is_word(const char *at, const char *word)
{
    return dialect_token_len(at) == strlen(word) && strncasecmp(at, word, strlen(word)) == 0;
}

static bool is_name(const char *at)
{
    return isalpha((unsigned char)at[0]) || at[0] == '_' || at[0] == '"';
}

static bool starts_with_any(const char *at, const char *const *beginnings)
{
    while (beginnings != nullptr && *beginnings != nullptr) {
        if (str_starts(at + (at[0] == '"'), *beginnings++)) {
            return true;
        }
    }
    return false;
}

static bool has_name(const struct footprint_names *names, uint64_t hash)
{
    for (size_t i = 0; i < names->n; i++) {
        if (names->hashes[i] == hash) {
            return true;
        }
    }
    return false;
}

static void add_hash(struct footprint_names *names, uint64_t hash)
{
    if (!has_name(names, hash)) {
        names->hashes = xrealloc(names->hashes, (names->n + 1) * sizeof hash);
        names->hashes[names->n++] = hash;
    }
}

static void add_name(struct footprint_names *names, const char *at)
{
    char name[NAME_SIZE] = "";
    for (size_t i = 0, n = 0, len = dialect_token_len(at); i < len && n + 1 < sizeof name; i++) {
        if (at[i] != '"') {
            name[n++] = (char)tolower((unsigned char)at[i]);
        }
    }
    if (is_name(at)) {
        add_hash(names, hash_text(HASH_BEGIN, name));
    }
}

static const char *skip_schema(const char *at)
{
    return next_token(at)[0] == '.' ? next_token(next_token(at)) : at;
}

/* Returns whether this token is the star that selects all columns, and not that of count(*) or of a
 * multiplication. */
static bool selects_all(const char *at)
{
    return at[0] == '*' && (next_token(at)[0] == ',' || is_word(next_token(at), "FROM"));
}

/* Collects the tables and columns that a read names. A table is recognised by its position in the
 * statement, because columns are often named after tables. */
static void scan_read(const char *at, const char *const *unknown_tables, struct footprint *out)
{
    bool is_in_from[DEPTH_MAX] = {false}, expects_table = false;
    for (size_t depth = 0; at[0] != '\0' && !out->is_unknown; at = next_token(at)) {
        add_name(&out->columns, at);
        out->has_every_column = out->has_every_column || selects_all(at) || is_word(at, "NATURAL");
        out->is_unknown = starts_with_any(at, about_server) || depth + 2 == DEPTH_MAX;
        if (at[0] == '(') {
            is_in_from[++depth] = expects_table;
        } else if (at[0] == ')' && depth > 0) {
            depth--;
        } else if (is_word(at, "FROM") || is_word(at, "JOIN")) {
            is_in_from[depth] = expects_table = true;
        } else if (is_word(at, "SELECT") || is_word(at, "BY")) {
            is_in_from[depth] = expects_table = false;
        } else if (expects_table) {
            add_name(&out->tables, skip_schema(at));
            out->is_unknown = out->is_unknown || starts_with_any(skip_schema(at), unknown_tables);
            expects_table = false;
        } else {
            expects_table = at[0] == ',' && is_in_from[depth];
        }
    }
    out->is_unknown = out->is_unknown || out->tables.n == 0;
}

static void scan_write(const char *at, struct footprint *out)
{
    bool is_update = is_word(at, "UPDATE");
    at = skip_schema(is_update ? next_token(at) : next_token(next_token(at)));
    add_name(&out->tables, at);
    out->is_unknown = out->tables.n == 0;
    out->has_every_column = !is_update;
    at = next_token(at);
    for (int depth = 0; is_update && at[0] != '\0' && (depth > 0 || !is_word(at, "WHERE"));
         at = next_token(at)) {
        depth += (at[0] == '(') - (at[0] == ')');
        /* A word in capitals is a keyword, unless it is assigned to. */
        if (!isupper((unsigned char)at[0]) || next_token(at)[0] == '=') {
            add_name(&out->columns, at);
        }
    }
}

struct footprint footprint_make(const struct translation *sql, const char *const *unknown_tables)
{
    struct footprint footprint = {};
    if (sql->kind == SQL_READ) {
        footprint.statement = hash_text(HASH_BEGIN, sql->sql.data);
        scan_read(sql->sql.data, unknown_tables, &footprint);
    } else if (sql->kind == SQL_WRITE) {
        scan_write(sql->sql.data, &footprint);
    } else if (sql->kind == SQL_OTHER) {
        /* A ROLLBACK here goes to a savepoint, and adds no change. */
        footprint.is_unknown = !is_word(sql->sql.data, "ROLLBACK");
    }
    return footprint;
}

void footprint_fini(struct footprint *footprint)
{
    free(footprint->tables.hashes);
    free(footprint->columns.hashes);
    *footprint = (struct footprint){};
}

bool footprint_has_column(const struct footprint *footprint, uint64_t column)
{
    return footprint->has_every_column || has_name(&footprint->columns, column);
}

void footprint_add_tables(struct footprint *written, const struct footprint *write)
{
    written->is_unknown = written->is_unknown || write->is_unknown;
    for (size_t i = 0; i < write->tables.n; i++) {
        add_hash(&written->tables, write->tables.hashes[i]);
    }
}

bool footprint_shares_table(const struct footprint *written, const struct footprint *read)
{
    bool is_shared = written->is_unknown || read->is_unknown;
    for (size_t i = 0; i < read->tables.n && !is_shared; i++) {
        is_shared = has_name(&written->tables, read->tables.hashes[i]);
    }
    return is_shared;
}
