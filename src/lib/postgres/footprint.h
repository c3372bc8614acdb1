/* The tables and columns that a statement reads or changes, as far as its text tells. The lists may
 * have too many names, but never too few. That relies on a schema without triggers, cascades and
 * generated columns, and on the caller knowing its views. Pure. */
#ifndef LIB_POSTGRES_FOOTPRINT_H
#define LIB_POSTGRES_FOOTPRINT_H

#include <stdint.h>

#include "lib/postgres/dialect.h"

struct footprint_names {
    uint64_t *hashes;
    size_t n;
};

struct footprint {
    uint64_t statement;             /* the hash of the statement's text */
    struct footprint_names tables;  /* A write has exactly one table. */
    struct footprint_names columns; /* the columns, each of which may belong to any of the tables */
    bool has_every_column;          /* The statement selects *, or adds or deletes rows. */
    bool is_unknown;                /* The statement may read or change anything. */
};

/* Works out a statement's footprint. A read is marked as unknown if it asks about the server, or if
 * a table's name begins with one of `unknown_tables`. That list ends with NULL, and may be NULL. */
struct footprint footprint_make(const struct translation *sql, const char *const *unknown_tables);
void footprint_fini(struct footprint *footprint);
bool footprint_has_column(const struct footprint *footprint, uint64_t column);
/* Gathers the tables of several writes, and tells whether a read names one of them. */
void footprint_add_tables(struct footprint *written, const struct footprint *write);
bool footprint_shares_table(const struct footprint *written, const struct footprint *read);

#endif
