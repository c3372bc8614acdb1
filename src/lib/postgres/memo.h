/* Remembers small results within one transaction, which saves most round trips of a batch. That is
 * safe because no other connection's change can show there: a transaction either holds the write
 * lock or reads one snapshot. A result is dropped when the transaction writes to one of its tables.
 */
#ifndef LIB_POSTGRES_MEMO_H
#define LIB_POSTGRES_MEMO_H

#include "lib/postgres/connection.h"
#include "lib/postgres/dialect.h"

/* One for each connection. It ticks with every write. */
struct memo_clock {
    int64_t now, all_written_at, written_at[TABLE_SLOTS];
};

enum { MEMO_MAX = 64 };

/* One for each statement. */
struct memo {
    int64_t begun_at;
    int len;
    struct memo_entry {
        struct buf parameters;
        PGresult *result;
    } entries[MEMO_MAX];
};

/* With `sql` NULL, anything may have changed. */
void memo_note_write(struct memo_clock *clock, const struct translation *sql);
/* Drops the results that are out of date. Returns NULL if none is left for these parameters. */
PGresult *memo_find(struct memo *memo, const struct libpq *pq, const struct memo_clock *clock,
                    const struct translation *sql, const struct buf *parameters);
/* Call it after memo_find. If it returns true, the memo owns the result. */
bool memo_keep(struct memo *memo, const struct libpq *pq, const struct buf *parameters,
               PGresult *result);
void memo_empty(struct memo *memo, const struct libpq *pq);

#endif
