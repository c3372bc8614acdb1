/* Parameters and columns in PostgreSQL's binary format, converted as SQLite converts them. */
#ifndef LIB_POSTGRES_VALUES_H
#define LIB_POSTGRES_VALUES_H

#include "base/buf.h"
#include "lib/db/db.h"
#include "lib/postgres/connection.h"

enum { TYPE_BOOL = 16, TYPE_BYTEA = 17, TYPE_INT8 = 20, TYPE_INT4 = 23, TYPE_TEXT = 25 };

struct parameters {
    int n;
    Oid types[DB_VALUES_MAX];
    const char *values[DB_VALUES_MAX];
    int lengths[DB_VALUES_MAX], formats[DB_VALUES_MAX];
    struct buf bytes; /* holds the values, and is equal only for equal parameters */
};

/* Encodes the values as a statement's parameters. In a text, each byte that is not valid UTF-8
 * becomes U+FFFD, because the server would refuse it and so fail the whole batch. The caller frees
 * out->bytes. */
void parameters_encode(const struct db_value *values, int n, struct parameters *out);

struct cell {
    const struct libpq *pq;
    const PGresult *result;
    int row, column;
};

enum { CELL_DIGITS_SIZE = 24 };
int64_t cell_int(struct cell cell);
/* Returns the cell as text. A number is formatted into `digits`, and NULL becomes "". */
const char *cell_text(struct cell cell, char digits[CELL_DIGITS_SIZE]);

#endif
