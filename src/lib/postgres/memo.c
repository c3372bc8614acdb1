#include "lib/postgres/memo.h"

#include <string.h>

enum { ENTRY_BYTES_MAX = 16 * 1024 };

void memo_note_write(struct memo_clock *clock, const struct translation *sql)
{
    clock->now++;
    if (sql == NULL || sql->kind != SQL_WRITE) {
        clock->all_written_at = clock->now;
        return;
    }
    for (int i = 0; i < TABLE_SLOTS; i++) {
        if (sql->tables[i]) {
            clock->written_at[i] = clock->now;
        }
    }
}

PGresult *memo_find(struct memo *memo, const struct libpq *pq, const struct memo_clock *clock,
                    const struct translation *sql, const struct buf *parameters)
{
    bool is_stale = clock->all_written_at > memo->begun_at;
    for (int i = 0; i < TABLE_SLOTS && !is_stale; i++) {
        is_stale = sql->tables[i] && clock->written_at[i] > memo->begun_at;
    }
    if (is_stale) {
        memo_empty(memo, pq);
        memo->begun_at = clock->now;
    }
    for (int i = 0; i < memo->len; i++) {
        const struct buf *known = &memo->entries[i].parameters;
        if (known->len == parameters->len &&
            (known->len == 0 || memcmp(known->data, parameters->data, known->len) == 0)) {
            return memo->entries[i].result;
        }
    }
    return NULL;
}

bool memo_keep(struct memo *memo, const struct libpq *pq, const struct buf *parameters,
               PGresult *result)
{
    if (memo->len == MEMO_MAX || parameters->len + pq->resultMemorySize(result) > ENTRY_BYTES_MAX) {
        return false;
    }
    struct memo_entry *entry = &memo->entries[memo->len++];
    *entry = (struct memo_entry){.result = result};
    if (parameters->len > 0) {
        buf_append(&entry->parameters, parameters->data, parameters->len);
    }
    return true;
}

void memo_empty(struct memo *memo, const struct libpq *pq)
{
    for (int i = 0; i < memo->len; i++) {
        buf_fini(&memo->entries[i].parameters);
        pq->clear(memo->entries[i].result);
    }
    memo->len = 0;
}
