/* Lets a hub's connections share their results, so that the server answers a question once
 * for each change, however many pages ask it.
 *
 * The database counts its commits, and a snapshot is known by that count. The hub's writer reports
 * what each of its commits changes. A result serves another snapshot only if no commit between the
 * two has changed what the statement reads, so it equals what the server would send. A commit of
 * another process counts as a change of everything. Any thread may call these functions. */
#ifndef LIB_POSTGRES_CACHE_H
#define LIB_POSTGRES_CACHE_H

#include "lib/postgres/connection.h"
#include "lib/postgres/footprint.h"

/* A manual edit of the database does not raise the commit counter, so cached results hide it for up
 * to CACHE_AGE_MAX_MS. */
enum {
    CACHE_AGE_MAX_MS = 60000,
    CACHE_BYTES_MAX = 32 << 20,
    CACHE_RESULT_BYTES_MAX = 1 << 20,
};

struct cache;
struct cache_entry;

struct cache_question {
    const struct footprint *footprint;
    const struct buf *parameters;
    int64_t commits; /* the commit counter in the snapshot of the caller */
};

struct cache *cache_create(void);
void cache_destroy(struct cache *cache);
/* Drops the results that are too old. Call it before the first query in a snapshot. */
void cache_set_time(struct cache *cache, int64_t now_ms);
void cache_empty(struct cache *cache);

/* Looks up a query's cached result, and returns NULL if the server must be asked. Otherwise *result
 * is valid until the returned entry is passed to cache_release. */
struct cache_entry *cache_find(struct cache *cache, struct cache_question question,
                               PGresult **result);
void cache_release(struct cache *cache, struct cache_entry *entry);
/* Keeps a copy of the result. */
void cache_add(struct cache *cache, struct cache_question question, const struct libpq *pq,
               const PGresult *result);

/* Records that the writer has run this statement in the transaction that will be commit number
 * `commit`. */
void cache_note_write(struct cache *cache, const struct footprint *footprint, int64_t commit);
/* Records that the writer's transaction has raised the commit counter from `before` to `after`.
 * They may be equal. */
void cache_note_commit(struct cache *cache, int64_t before, int64_t after);

#endif
