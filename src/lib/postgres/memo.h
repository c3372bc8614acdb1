/* Remembers small results within one transaction, which saves most round trips of a batch. That is
 * safe because no other connection's change can show there: a transaction either holds the write
 * lock or reads one snapshot. A result is dropped when the transaction writes to one of its tables.
 */
#ifndef LIB_POSTGRES_MEMO_H
#define LIB_POSTGRES_MEMO_H

#include "lib/postgres/connection.h"
#include "lib/postgres/dialect.h"

/* A counter of one connection's writes, with the value that it had when each table was last
 * written. */
struct memo_clock {
    int64_t now, all_written_at, written_at[TABLE_SLOTS];
};

enum { MEMO_BUCKETS = 64 };

/* The remembered results of one statement, by their parameters. */
struct memo {
    int64_t begun_at;
    int len;
    struct memo_entry *buckets[MEMO_BUCKETS];
};

/* Records a write, which makes remembered results from its table stale. If `sql` is NULL, anything
 * may have changed. */
void memo_note_write(struct memo_clock *clock, const struct translation *sql);
bool memo_is_stale(const struct memo *memo, const struct memo_clock *clock,
                   const struct translation *sql);
/* Returns the slot that holds the result for these parameters, or NULL. */
PGresult **memo_find(struct memo *memo, const struct buf *parameters);
/* Returns a new, empty slot for a result, or NULL if the memo is full. The memo owns the result
 * that is put there. */
PGresult **memo_add(struct memo *memo, const struct memo_clock *clock,
                    const struct buf *parameters);
void memo_empty(struct memo *memo, const struct libpq *pq);

#endif
