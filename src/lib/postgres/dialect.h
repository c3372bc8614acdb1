/* Translates the project's SQL into PostgreSQL's: it replaces words that are spelt differently, and
 * defines the functions that PostgreSQL lacks. It does no I/O. */
#ifndef LIB_POSTGRES_DIALECT_H
#define LIB_POSTGRES_DIALECT_H

#include "base/buf.h"

enum sql_kind {
    SQL_EMPTY,
    SQL_READ,
    SQL_WRITE, /* changes rows in one table */
    SQL_BEGIN_READ,
    SQL_BEGIN_WRITE,
    SQL_COMMIT,
    SQL_ROLLBACK,
    SQL_SAVEPOINT, /* sets or releases a savepoint */
    SQL_OTHER,     /* may change anything */
};

/* A set of tables is an array of this many flags, indexed by the hash of a table's name. Two tables
 * may share a slot. */
enum { TABLE_SLOTS = 509 };

struct translation {
    struct buf sql;
    enum sql_kind kind;
    /* SQL_READ: at least every table that it reads. SQL_WRITE: the table that it changes. */
    bool tables[TABLE_SLOTS];
};

/* Translates the first statement of `sql`, and returns the text after it. The caller frees
 * out->sql. */
const char *dialect_translate(const char *sql, struct translation *out);

/* Returns the length of the SQL token at `at`: a word, a quoted text, or one punctuation
 * character. */
size_t dialect_token_len(const char *at);

/* The script that defines the missing functions in PostgreSQL's own SQL. It can be run
 * repeatedly. */
extern const char dialect_functions[];

#endif
