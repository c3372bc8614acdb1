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

enum { MEMO_BUCKETS = 64 };

/* One for each statement. */
struct memo {
    int64_t begun_at;
    int len;
    struct memo_entry *buckets[MEMO_BUCKETS];
};

/* With `sql` NULL, anything may have changed. */
void memo_note_write(struct memo_clock *clock, const struct translation *sql);
bool memo_is_stale(const struct memo *memo, const struct memo_clock *clock,
                   const struct translation *sql);
/* Returns the place of the result for these parameters, or NULL. */
PGresult **memo_find(struct memo *memo, const struct buf *parameters);
/* Returns a new, empty place, or NULL if the memo is full. The memo owns what is put there. */
PGresult **memo_add(struct memo *memo, const struct memo_clock *clock,
                    const struct buf *parameters);
void memo_empty(struct memo *memo, const struct libpq *pq);

#endif
