#include "features/record_search/index.h"

#include <string.h>

#include "base/hash.h"
#include "base/scope.h"
#include "core/store/envelopes/erasure.h"
#include "core/store/envelopes/search_block.h"
#include "core/store/internal.h"
#include "features/record_search/block.h"
#include "features/record_search/terms.h"

#define META_VERSION "search_version"
#define META_CONTENT "search_content"

/* How many records may be indexed in one batch of the writer thread, and during one search. Kiosks
 * wait for the first, and a staff member for the second. */
constexpr int STEP_COST_MOST = 64;
constexpr int SEARCH_COST_MOST = 1000;

static int64_t find_last_block(struct store *store)
{
    return db_int(store->db, 0, "SELECT max(n) FROM op", "") / SEARCH_BLOCK_OPS;
}

/* ---- writing ---- */

static void drop_subject(struct store *store, const char *key)
{
    db_run(store->db, "UPDATE search_block SET box = NULL WHERE subjects LIKE '% ' || ?1 || ' %'",
           "s", key);
    db_run(store->db, "DELETE FROM search_subject WHERE key = ?1", "s", key);
    erasure_plan_to_empty_log(store);
}

static void follow_content(struct store *store, const struct catalogue *catalogue)
{
    SCOPED_BUF changed = {};
    uint64_t hash = hash_word(hash_word(HASH_BEGIN, (uint64_t)catalogue->revision),
                              (uint64_t)catalogue->edition);
    int64_t stamp = (int64_t)(hash >> 1);
    if (store_meta_int(store, META_CONTENT, 0) == stamp) {
        return;
    }
    struct query *query = db_scan(store->db, "SELECT key, digest FROM search_subject", "");
    while (query_next(query)) {
        const char *key = query_text(query, 0);
        if (block_digest_subject(store, key) != query_int(query, 1)) {
            buf_append(&changed, key, strlen(key) + 1);
        }
    }
    for (size_t at = 0; at < changed.len; at += strlen(changed.data + at) + 1) {
        drop_subject(store, changed.data + at);
    }
    store_meta_int_set(store, META_CONTENT, stamp);
}

static void note_subjects(struct store *store, char *subjects)
{
    for (char *key = subjects + 1, *end; (end = strchr(key, ' ')) != nullptr; key = end + 1) {
        *end = '\0';
        db_run(store->db,
               "INSERT INTO search_subject(key, digest) VALUES(?1, ?2) ON CONFLICT DO NOTHING",
               "si", key, block_digest_subject(store, key));
    }
}

/* Builds and stores a block, and returns how many records it read. A block whose records are all
 * left out keeps its row, because a change of content may bring them in. */
static int store_block(const struct quick_reader *reader, int64_t id)
{
    struct db *db = reader->store->db;
    struct block block;
    SCOPED_BUF box = {};
    block_make(reader, id, &block);
    if (block.subjects.len > 1) {
        block_encrypt(&reader->key, id, &block.text, &box);
        db_run(db, "UPDATE search_block SET until = ?2, subjects = ?3, box = ?4 WHERE id = ?1",
               "iisb", id, block.until, block.subjects.data, box.data, box.len);
        note_subjects(reader->store, block.subjects.data);
    } else {
        db_run(db, "DELETE FROM search_block WHERE id = ?1", "i", id);
    }
    int cost = block.cost;
    block_fini(&block);
    return cost;
}

/* Returns the id of the newest block that has yet to be built, or -1. */
static int64_t find_missing(struct store *store)
{
    return db_int(store->db, -1,
                  "SELECT id FROM search_block WHERE box IS NULL ORDER BY id DESC LIMIT 1", "");
}

static void store_missing(struct store *store, const struct hub_keys *keys)
{
    struct quick_reader reader;
    quick_reader_init(&reader, store, keys);
    int64_t id = find_missing(store);
    for (int cost = 0; id >= 0 && cost < STEP_COST_MOST; id = find_missing(store)) {
        cost += store_block(&reader, id);
    }
    quick_reader_fini(&reader);
}

bool record_index_catch_up(struct store *store, const struct hub_keys *keys, bool has_time)
{
    int64_t full = find_last_block(store);
    const struct catalogue *catalogue = full > 0 ? store_catalogue_locked(store) : nullptr;
    if (catalogue == nullptr) {
        return false;
    }
    if (store_meta_int(store, META_VERSION, 0) != terms_version()) {
        search_block_drop_all(store);
        store_meta_int_set(store, META_VERSION, terms_version());
    }
    follow_content(store, catalogue);
    int64_t known = store_meta_int(store, SEARCH_BLOCK_META_KNOWN, 0);
    if (!has_time) {
        return known < full || find_missing(store) >= 0;
    }
    for (int64_t id = known; id < full; id++) {
        db_run(store->db, "INSERT INTO search_block(id, until, subjects) VALUES(?1, 0, '')", "i",
               id);
    }
    if (known < full) {
        store_meta_int_set(store, SEARCH_BLOCK_META_KNOWN, full);
    }
    if (find_missing(store) >= 0) {
        store_missing(store, keys);
    }
    return find_missing(store) >= 0;
}

/* ---- reading ---- */

struct reading {
    struct quick_reader reader;
    record_index_visit *visit;
    void *ctx;
    int cost;
    bool is_whole, wants_more;
};

static void read_missing(struct reading *reading, int64_t id)
{
    struct block block;
    if (reading->cost >= SEARCH_COST_MOST) {
        reading->is_whole = false;
        return;
    }
    block_make(&reading->reader, id, &block);
    reading->cost += block.cost;
    reading->wants_more = reading->visit(reading->ctx, block.text.data);
    block_fini(&block);
}

static void read_stored(struct reading *reading, int64_t known, instant now)
{
    SCOPED_SECRET_BUF text = {};
    struct query *query = db_query(reading->reader.store->db,
                                   "SELECT id, box FROM search_block WHERE id < ?1"
                                   " AND (until > ?2 OR box IS NULL) ORDER BY id DESC",
                                   "ii", known, now);
    while (reading->wants_more && query_next(query)) {
        size_t len = 0;
        const void *box = query_blob(query, 1, &len);
        if (block_decrypt(&reading->reader.key, query_int(query, 0), box, len, &text)) {
            reading->wants_more = reading->visit(reading->ctx, text.data);
        } else {
            read_missing(reading, query_int(query, 0));
        }
    }
    query_end(query);
}

bool record_index_read(struct store *store, const struct hub_keys *keys, instant now,
                       record_index_visit *visit, void *ctx)
{
    struct reading reading = {.visit = visit, .ctx = ctx, .is_whole = true, .wants_more = true};
    if (store_catalogue_locked(store) == nullptr) {
        return true;
    }
    quick_reader_init(&reading.reader, store, keys);
    /* Blocks that another release built are not used. They stay in the table until the writer's
     * next batch. */
    bool is_current = store_meta_int(store, META_VERSION, 0) == terms_version();
    int64_t known = is_current ? store_meta_int(store, SEARCH_BLOCK_META_KNOWN, 0) : 0;
    for (int64_t id = find_last_block(store); id >= known && reading.wants_more; id--) {
        read_missing(&reading, id);
    }
    read_stored(&reading, known, now);
    quick_reader_fini(&reading.reader);
    return reading.is_whole;
}
