/* Copies and compares all tables of two databases of the latest format, on either engine. The
 * caller holds a transaction on each. */
#ifndef CORE_STORE_DATABASE_TRANSFER_H
#define CORE_STORE_DATABASE_TRANSFER_H

#include "lib/db/db.h"

struct transfer_count {
    int64_t tables, rows;
};

/* Copies all tables from one database to the other. The tables of `to` must be empty. */
enum status transfer_copy(struct db *from, struct db *to, char *why, size_t why_size) MUST_CHECK;
/* Compares all tables. Returns ERR_CONFLICT if the databases differ, and `why` then names the
 * tables. */
enum status transfer_compare(struct db *one, struct db *other, struct transfer_count *count,
                             char *why, size_t why_size) MUST_CHECK;

#endif
