#include "lib/postgres/memo.h"

#include <stdlib.h>
#include <string.h>

#include "base/arena.h"
#include "base/hash.h"
#include "base/scope.h"

/* enough to remember one result for each request of the largest batch that one transaction
 * handles */
constexpr int ENTRIES_MAX = 2304;

struct memo_entry {
    struct memo_entry *next;
    PGresult *result;
    size_t len;
    char parameters[];
};

void memo_note_write(struct memo_clock *clock, const struct translation *sql)
{
    clock->now++;
    if (sql == nullptr || sql->kind != SQL_WRITE) {
        clock->all_written_at = clock->now;
        return;
    }
    for (int i = 0; i < TABLE_SLOTS; i++) {
        if (sql->tables[i]) {
            clock->written_at[i] = clock->now;
        }
    }
}

bool memo_is_stale(const struct memo *memo, const struct memo_clock *clock,
                   const struct translation *sql)
{
    bool is_stale = clock->all_written_at > memo->begun_at;
    for (int i = 0; i < TABLE_SLOTS && !is_stale; i++) {
        is_stale = sql->tables[i] && clock->written_at[i] > memo->begun_at;
    }
    return is_stale;
}

static const char *bytes_of(const struct buf *parameters)
{
    return parameters->len > 0 ? parameters->data : "";
}

static struct memo_entry **bucket_of(struct memo *memo, const struct buf *parameters)
{
    return &memo->buckets[hash_words(HASH_BEGIN, bytes_of(parameters), parameters->len) %
                          MEMO_BUCKETS];
}

PGresult **memo_find(struct memo *memo, const struct buf *parameters)
{
    for (struct memo_entry *entry = *bucket_of(memo, parameters); entry != nullptr;
         entry = entry->next) {
        if (entry->len == parameters->len &&
            memcmp(entry->parameters, bytes_of(parameters), entry->len) == 0) {
            return &entry->result;
        }
    }
    return nullptr;
}

PGresult **memo_add(struct memo *memo, const struct memo_clock *clock, const struct buf *parameters)
{
    if (memo->len == ENTRIES_MAX) {
        return nullptr;
    }
    if (memo->len++ == 0) {
        memo->begun_at = clock->now;
    }
    struct memo_entry **bucket = bucket_of(memo, parameters);
    struct memo_entry *entry = xalloc(sizeof *entry + parameters->len);
    entry->next = *bucket;
    entry->len = parameters->len;
    memcpy(entry->parameters, bytes_of(parameters), entry->len);
    *bucket = entry;
    return &entry->result;
}

void memo_empty(struct memo *memo, const struct libpq *pq)
{
    for (int i = 0; i < MEMO_BUCKETS; i++) {
        while (memo->buckets[i] != nullptr) {
            SCOPED_FREE struct memo_entry *entry = memo->buckets[i];
            memo->buckets[i] = entry->next;
            pq->clear(entry->result);
        }
    }
    memo->len = 0;
}
