#include "lib/postgres/cache.h"

#include <pthread.h>
#include <stdlib.h>
#include <string.h>
#include <sys/queue.h>

#include "base/arena.h"
#include "base/hash.h"
#include "base/later.h"

constexpr int ENTRY_BUCKETS = 8191;
constexpr int CHANGE_BUCKETS = 509;
constexpr int EVERY_COLUMN = 0;

struct cache_entry {
    LIST_ENTRY(cache_entry) bucket;
    TAILQ_ENTRY(cache_entry) by_age;
    PGresult *result;
    void (*clear)(PGresult *result);
    int holders; /* the reference count, which includes the cache's own reference */
    int64_t commits, added_ms;
    uint64_t statement;
    size_t bytes, len;
    char parameters[];
};

/* The last commit that changed a column. */
struct change {
    struct change *next;
    uint64_t table, column;
    int64_t commit;
};

struct cache {
    pthread_mutex_t mutex; /* protects the rest */
    LIST_HEAD(bucket, cache_entry) buckets[ENTRY_BUCKETS];
    TAILQ_HEAD(, cache_entry) by_age;
    size_t bytes;
    int64_t now_ms;
    struct change *changes[CHANGE_BUCKETS]; /* hashed by table */
    /* `changes` is complete for all commits between these two values of the commit counter. */
    int64_t known_from, known_to;
};

static void release(struct cache_entry *entry)
{
    if (--entry->holders == 0) {
        entry->clear(entry->result);
        free(entry);
    }
}

static void drop(struct cache *cache, struct cache_entry *entry)
{
    LIST_REMOVE(entry, bucket);
    TAILQ_REMOVE(&cache->by_age, entry, by_age);
    cache->bytes -= entry->bytes;
    release(entry);
}

static void drop_oldest(struct cache *cache, size_t bytes_max)
{
    struct cache_entry *entry = TAILQ_FIRST(&cache->by_age);
    while (entry != nullptr &&
           (cache->bytes > bytes_max || cache->now_ms - entry->added_ms >= CACHE_AGE_MAX_MS)) {
        struct cache_entry *next = TAILQ_NEXT(entry, by_age);
        drop(cache, entry);
        entry = next;
    }
}

struct cache *cache_create(void)
{
    struct cache *cache = xalloc(sizeof *cache);
    pthread_mutex_init(&cache->mutex, nullptr);
    TAILQ_INIT(&cache->by_age);
    return cache;
}

void cache_destroy(struct cache *cache)
{
    drop_oldest(cache, 0);
    for (size_t i = 0; i < CHANGE_BUCKETS; i++) {
        for (struct change *change = cache->changes[i], *next; change != nullptr; change = next) {
            next = change->next;
            free(change);
        }
    }
    pthread_mutex_destroy(&cache->mutex);
    free(cache);
}

void cache_set_time(struct cache *cache, int64_t now_ms)
{
    pthread_mutex_lock(&cache->mutex);
    cache->now_ms = now_ms;
    drop_oldest(cache, CACHE_BYTES_MAX);
    pthread_mutex_unlock(&cache->mutex);
}

void cache_empty(struct cache *cache)
{
    pthread_mutex_lock(&cache->mutex);
    drop_oldest(cache, 0);
    pthread_mutex_unlock(&cache->mutex);
}

/* ---- reading ---- */

static const char *bytes_of(const struct buf *parameters)
{
    return parameters->len > 0 ? parameters->data : "";
}

static struct bucket *find_bucket(struct cache *cache, struct cache_question question)
{
    uint64_t hash = hash_words(question.footprint->statement, bytes_of(question.parameters),
                               question.parameters->len);
    return &cache->buckets[hash % ENTRY_BUCKETS];
}

static struct cache_entry *find_entry(struct cache *cache, struct cache_question question)
{
    struct cache_entry *entry = LIST_FIRST(find_bucket(cache, question));
    while (entry != nullptr &&
           (entry->statement != question.footprint->statement ||
            entry->len != question.parameters->len ||
            memcmp(entry->parameters, bytes_of(question.parameters), entry->len) != 0)) {
        entry = LIST_NEXT(entry, bucket);
    }
    return entry;
}

/* Whether a query with the footprint `read` is known to have the same result at the two values
 * `one` and `other` of the commit counter. */
static bool is_unchanged(const struct cache *cache, const struct footprint *read, int64_t one,
                         int64_t other)
{
    int64_t earlier = one < other ? one : other;
    if (one == other) {
        return true;
    }
    if (earlier < cache->known_from || later_of(one, other) > cache->known_to) {
        return false;
    }
    for (size_t i = 0; i < read->tables.n; i++) {
        uint64_t table = read->tables.hashes[i];
        for (const struct change *change = cache->changes[table % CHANGE_BUCKETS];
             change != nullptr; change = change->next) {
            if (change->table == table && change->commit > earlier &&
                (change->column == EVERY_COLUMN || footprint_has_column(read, change->column))) {
                return false;
            }
        }
    }
    return true;
}

struct cache_entry *cache_find(struct cache *cache, struct cache_question question,
                               PGresult **result)
{
    pthread_mutex_lock(&cache->mutex);
    struct cache_entry *entry = find_entry(cache, question);
    if (entry != nullptr &&
        is_unchanged(cache, question.footprint, entry->commits, question.commits)) {
        entry->commits = later_of(entry->commits, question.commits);
        entry->holders++;
        *result = entry->result;
    } else {
        entry = nullptr;
    }
    pthread_mutex_unlock(&cache->mutex);
    return entry;
}

void cache_release(struct cache *cache, struct cache_entry *entry)
{
    pthread_mutex_lock(&cache->mutex);
    release(entry);
    pthread_mutex_unlock(&cache->mutex);
}

void cache_add(struct cache *cache, struct cache_question question, const struct libpq *pq,
               const PGresult *result)
{
    size_t len = question.parameters->len,
           bytes = sizeof(struct cache_entry) + len + pq->resultMemorySize(result);
    PGresult *copy =
        bytes <= CACHE_RESULT_BYTES_MAX ? pq->copyResult(result, PG_COPYRES_TUPLES) : nullptr;
    if (copy == nullptr) {
        return;
    }
    struct cache_entry *entry = xalloc(sizeof *entry + len);
    *entry = (struct cache_entry){.result = copy,
                                  .clear = pq->clear,
                                  .holders = 1,
                                  .commits = question.commits,
                                  .statement = question.footprint->statement,
                                  .bytes = bytes,
                                  .len = len};
    memcpy(entry->parameters, bytes_of(question.parameters), len);
    struct bucket *bucket = find_bucket(cache, question);
    pthread_mutex_lock(&cache->mutex);
    drop_oldest(cache, CACHE_BYTES_MAX - bytes);
    struct cache_entry *known = find_entry(cache, question);
    entry->added_ms = cache->now_ms;
    cache->bytes += bytes;
    LIST_INSERT_HEAD(bucket, entry, bucket);
    TAILQ_INSERT_TAIL(&cache->by_age, entry, by_age);
    if (known != nullptr) {
        drop(cache, known->commits < entry->commits ? known : entry);
    }
    pthread_mutex_unlock(&cache->mutex);
}

/* ---- writing ---- */

static void note_change(struct cache *cache, uint64_t table, uint64_t column, int64_t commit)
{
    struct change **link = &cache->changes[table % CHANGE_BUCKETS];
    while (*link != nullptr && ((*link)->table != table || (*link)->column != column)) {
        link = &(*link)->next;
    }
    if (*link == nullptr) {
        *link = xalloc(sizeof **link);
        **link = (struct change){.table = table, .column = column};
    }
    (*link)->commit = later_of((*link)->commit, commit);
}

void cache_note_write(struct cache *cache, const struct footprint *footprint, int64_t commit)
{
    pthread_mutex_lock(&cache->mutex);
    if (footprint->is_unknown) {
        cache->known_from = later_of(cache->known_from, commit);
    } else if (footprint->has_every_column) {
        note_change(cache, footprint->tables.hashes[0], EVERY_COLUMN, commit);
    } else {
        for (size_t i = 0; i < footprint->columns.n; i++) {
            note_change(cache, footprint->tables.hashes[0], footprint->columns.hashes[i], commit);
        }
    }
    pthread_mutex_unlock(&cache->mutex);
}

void cache_note_commit(struct cache *cache, int64_t before, int64_t after)
{
    pthread_mutex_lock(&cache->mutex);
    if (before > cache->known_to) { /* Another process has committed. */
        cache->known_from = later_of(cache->known_from, before);
    }
    cache->known_to = later_of(cache->known_to, after);
    pthread_mutex_unlock(&cache->mutex);
}
