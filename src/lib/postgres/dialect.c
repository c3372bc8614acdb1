#include "lib/postgres/dialect.h"

#include <string.h>

#include "base/hash.h"

#define FUNCTION "CREATE OR REPLACE FUNCTION "
#define IN_SQL " LANGUAGE sql IMMUTABLE AS "
/* The JSON functions return NULL for a text that is not JSON. The planner may apply them to rows
 * that another condition excludes, such as a parked op with an invalid body. */
#define ON_JSON(type, result)                                                                      \
    "(text, text) RETURNS " type " LANGUAGE plpgsql IMMUTABLE STRICT AS $$"                        \
    " DECLARE member json; BEGIN member := $1::json #> CASE WHEN left($2, 2) = '$.'"               \
    " THEN string_to_array(translate(substr($2, 3), '[]', '.'), '.')"                              \
    " ELSE ARRAY[$2] END; RETURN " result ";"                                                      \
    " EXCEPTION WHEN data_exception THEN RETURN NULL; END $$;"

/* clang-format off */
const char dialect_functions[] =
    FUNCTION "instr(text, text) RETURNS int" IN_SQL "$$ SELECT strpos($1, $2) $$;"
    FUNCTION "substr(bytea, bigint, bigint) RETURNS bytea" IN_SQL
        "$$ SELECT substr($1, least($2, 1 << 30)::int, least($3, (1 << 30) - 1)::int) $$;"
    FUNCTION "substr(text, int, bigint) RETURNS text" IN_SQL "$$ SELECT substr($1, $2, $3::int) $$;"
    FUNCTION "hex(bytea) RETURNS text" IN_SQL
        "$$ SELECT upper(coalesce(encode($1, 'hex'), '')) $$;"
    FUNCTION "datetime(bigint, text) RETURNS text LANGUAGE sql STABLE AS"
        " $$ SELECT to_char(to_timestamp($1) AT TIME ZONE 'UTC', 'YYYY-MM-DD HH24:MI:SS') $$;"
    /* Imitates SQLite's cast to integer, which reads the digits at the start of a text and gives 0
     * if there are none. */
    FUNCTION "to_integer(text) RETURNS bigint" IN_SQL
        "$$ SELECT CASE WHEN $1 IS NOT NULL THEN least(9223372036854775807,"
        " greatest(-9223372036854775808,"
        " coalesce(substring($1 FROM '^ *[-+]?[0-9]+'), '0')::numeric))::bigint END $$;"
    FUNCTION "to_integer(boolean) RETURNS bigint" IN_SQL "$$ SELECT $1::int::bigint $$;"
    FUNCTION "to_integer(bigint) RETURNS bigint" IN_SQL "$$ SELECT $1 $$;"
    /* PostgreSQL's own sum is a decimal number, and a division of it would keep the fraction. */
    "CREATE OR REPLACE AGGREGATE integer_sum(bigint) (SFUNC = int8pl, STYPE = bigint);"
    FUNCTION "json_quote(text) RETURNS text LANGUAGE sql STABLE AS"
        " $$ SELECT coalesce(to_json($1)::text, 'null') $$;"
    FUNCTION "json_valid(text) RETURNS boolean LANGUAGE plpgsql IMMUTABLE STRICT AS $$ BEGIN"
        " RETURN $1::json IS NOT NULL; EXCEPTION WHEN data_exception THEN RETURN false; END $$;"
    FUNCTION "json_elements(text) RETURNS TABLE(value text)" IN_SQL
        "$$ SELECT json_array_elements_text($1::json) $$;"
    /* Writes a JSON object without spaces, as SQLite does. The operator @# calls this function. */
    FUNCTION "json_compact(json) RETURNS text LANGUAGE sql STABLE AS $$ SELECT"
        " '{' || string_agg(to_json(key) || ':' || value, ',') || '}' FROM json_each($1) $$;"
    FUNCTION "json_member" ON_JSON("json", "member")
    FUNCTION "json_member_value" ON_JSON("text",
        "CASE member::text WHEN 'true' THEN '1' WHEN 'false' THEN '0' ELSE member #>> '{}' END")
    "DO $$ BEGIN IF to_regoperator('->>(text, text)') IS NULL THEN"
    " CREATE OPERATOR -> (LEFTARG = text, RIGHTARG = text, FUNCTION = json_member);"
    " CREATE OPERATOR ->> (LEFTARG = text, RIGHTARG = text, FUNCTION = json_member_value);"
    " CREATE OPERATOR @# (RIGHTARG = json, FUNCTION = json_compact);"
    " END IF; END $$;";
/* clang-format on */

/* The replacements from SQLite's SQL to PostgreSQL's. A pattern is a list of tokens, in which *
 * stands for any one. The first match counts. */
static const struct spelling {
    const char *pattern, *replacement;
} spellings[] = {
    {"AS INTEGER )", ")"}, /* the end of a CAST that became to_integer */
    {"AS TEXT", "AS TEXT"},
    {"INTEGER", "BIGINT"},
    {"BLOB", "BYTEA"},
    {"TEXT", "TEXT COLLATE \"C\""}, /* ordered by bytes, whatever the server's locale is */
    {"x ''", "''::bytea"},
    {"STRICT ,", ""},
    {"STRICT", ""},
    {"WITHOUT ROWID", ""},
    {"temp .", "pg_temp."},
    {"sum (", "integer_sum("},
    {"group_concat (", "string_agg("},
    {"json_object (", "@# json_build_object("},
    {"json_each (", "json_elements("},
    /* These hints only steer SQLite's planner, so they are removed. A CROSS JOIN becomes a plain
     * JOIN, and must therefore have an ON. */
    {"INDEXED BY *", ""},
    {"CROSS JOIN", "JOIN"},
    {"BY +", "BY "},
    {"AND +", "AND "},
    {"WHERE +", "WHERE "},
};

static const struct beginning {
    const char *pattern;
    enum sql_kind kind;
} beginnings[] = {
    {"SELECT", SQL_READ},       {"WITH", SQL_READ},           {"INSERT INTO", SQL_WRITE},
    {"UPDATE", SQL_WRITE},      {"DELETE FROM", SQL_WRITE},   {"BEGIN IMMEDIATE", SQL_BEGIN_WRITE},
    {"BEGIN", SQL_BEGIN_READ},  {"COMMIT", SQL_COMMIT},       {"ROLLBACK TO", SQL_OTHER},
    {"ROLLBACK", SQL_ROLLBACK}, {"SAVEPOINT", SQL_SAVEPOINT}, {"RELEASE", SQL_SAVEPOINT},
};

/* Skips spaces and comments. */
static const char *skip_blank(const char *at)
{
    for (;;) {
        at += strspn(at, " \t\n");
        const char *end = at[0] == '/' && at[1] == '*' ? strstr(at, "*/") : nullptr;
        if (end != nullptr) {
            at = end + 2;
        } else if (at[0] == '-' && at[1] == '-') {
            at += strcspn(at, "\n");
        } else {
            return at;
        }
    }
}

static bool is_in_word(char c)
{
    return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') || c == '_';
}

/* Returns the length of the SQL token at `at`: a word, a quoted text, or one punctuation
 * character. */
static size_t token_len(const char *at)
{
    const char *quote = at[0] == '\'' || at[0] == '"' ? strchr(at + 1, at[0]) : nullptr;
    size_t len = 0;
    if (quote != nullptr) {
        return (size_t)(quote - at) + 1;
    }
    while (is_in_word(at[len])) {
        len++;
    }
    return len > 0 || at[0] == '\0' ? len : 1;
}

size_t dialect_token_len(const char *at)
{
    return token_len(at);
}

/* If the SQL at `at` begins with the pattern's tokens, returns the text after them, and otherwise
 * NULL. */
static const char *match(const char *at, const char *pattern)
{
    while (pattern[0] != '\0') {
        at = skip_blank(at);
        size_t len = token_len(at), wanted = strcspn(pattern, " ");
        if (pattern[0] != '*' && (len != wanted || memcmp(at, pattern, len) != 0)) {
            return nullptr;
        }
        at += len;
        pattern += wanted + strspn(pattern + wanted, " ");
    }
    return at;
}

static bool is_cast_to_integer(const char *at)
{
    at = match(at, "CAST (");
    for (int depth = 1; at != nullptr && at[0] != '\0' && depth > 0; at += token_len(at)) {
        if (depth == 1 && match(at, "AS INTEGER )") != nullptr) {
            return true;
        }
        depth += (at[0] == '(') - (at[0] == ')');
    }
    return false;
}

/* Finds an "IN" subquery that lists the kiosks of one station or of all, or the tickets that were
 * merged with a row. Returns its closing bracket, or NULL. The caller turns it into an array,
 * because the planner otherwise tests each row of the large table instead of using an index. */
static const char *find_end_of_list(const char *at)
{
    if (match(at, "kiosk IN ( SELECT id FROM kiosk WHERE ?") == nullptr &&
        match(at, "ticket IN ( SELECT coalesce (") == nullptr) {
        return nullptr;
    }
    at = match(at, "* IN (");
    for (int depth = 1; at != nullptr && at[0] != '\0'; at += token_len(at)) {
        depth += (at[0] == '(') - (at[0] == ')');
        if (depth == 0) {
            return at;
        }
    }
    return nullptr;
}

/* Translates the next token or pattern, and returns the text after it. */
static const char *put_token(const char *at, struct buf *out)
{
    for (size_t i = 0; i < sizeof spellings / sizeof spellings[0]; i++) {
        const char *end =
            at[0] == spellings[i].pattern[0] ? match(at, spellings[i].pattern) : nullptr;
        if (end != nullptr) {
            buf_puts(out, spellings[i].replacement);
            return end;
        }
    }
    if (at[0] == '?') {
        buf_putc(out, '$');
    } else if (is_cast_to_integer(at)) {
        buf_puts(out, "to_integer");
    } else {
        buf_append(out, at, token_len(at));
    }
    return at + token_len(at);
}

static void note_table(const char *at, struct translation *out)
{
    const char *unqualified = match(at, "temp .");
    at = skip_blank(unqualified != nullptr ? unqualified : at);
    out->tables[hash_words(HASH_BEGIN, at, token_len(at)) % TABLE_SLOTS] = true;
}

static void classify(const char *at, const char *end, struct translation *out)
{
    const char *rest = nullptr;
    for (size_t i = 0; rest == nullptr && i < sizeof beginnings / sizeof beginnings[0]; i++) {
        rest = match(at, beginnings[i].pattern);
        out->kind = rest != nullptr ? beginnings[i].kind : SQL_OTHER;
    }
    if (rest != nullptr && out->kind == SQL_WRITE) {
        note_table(rest, out);
    }
    bool is_after_from = false;
    for (; out->kind == SQL_READ && at < end; at = skip_blank(at + token_len(at))) {
        if (match(at, "FROM") != nullptr || match(at, "JOIN") != nullptr ||
            (is_after_from && at[0] == ',')) {
            is_after_from = true;
            note_table(at + token_len(at), out);
        } else if (match(at, "INSERT") != nullptr || match(at, "UPDATE") != nullptr ||
                   match(at, "DELETE") != nullptr) {
            out->kind = SQL_OTHER; /* a write that follows a WITH clause */
        }
    }
}

const char *dialect_translate(const char *sql, struct translation *out)
{
    const char *first = skip_blank(sql), *at = first, *array_end = nullptr;
    *out = (struct translation){.kind = SQL_EMPTY};
    while (at[0] != '\0' && at[0] != ';') {
        if (at == array_end) {
            buf_putc(&out->sql, ')');
            array_end = nullptr;
        } else if (array_end == nullptr && (array_end = find_end_of_list(at)) != nullptr) {
            buf_append(&out->sql, at, token_len(at));
            buf_puts(&out->sql, " = ANY(ARRAY");
            at = skip_blank(match(at, "* IN"));
        }
        const char *end = put_token(at, &out->sql);
        at = skip_blank(end);
        if (at != end) {
            buf_putc(&out->sql, ' ');
        }
    }
    if (at != first) {
        classify(first, at, out);
    }
    return at[0] == ';' ? at + 1 : at;
}
