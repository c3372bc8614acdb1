/* Every difference between the project's SQL and PostgreSQL's: words that are spelt differently,
 * and functions that PostgreSQL lacks. Pure. */
#ifndef LIB_POSTGRES_DIALECT_H
#define LIB_POSTGRES_DIALECT_H

#include "base/buf.h"

enum sql_kind {
    SQL_EMPTY,
    SQL_READ,
    SQL_WRITE, /* of rows in one table */
    SQL_BEGIN_READ,
    SQL_BEGIN_WRITE,
    SQL_COMMIT,
    SQL_ROLLBACK,
    SQL_SAVEPOINT, /* sets or releases one */
    SQL_OTHER,     /* may change anything */
};

/* Tables are known by the hash of their name. Two tables may share a slot. */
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

/* A token is a word, a quoted text, or one sign. */
size_t dialect_token_len(const char *at);

/* Defines the functions in PostgreSQL's own SQL. The script can be run again. */
extern const char dialect_functions[];

#endif
