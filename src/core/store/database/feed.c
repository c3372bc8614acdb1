#include "core/store/database/feed.h"

#include <assert.h>
#include <stdio.h>
#include <string.h>

#include "base/str.h"
#include "core/store/internal.h"
#include "core/store/vault_private.h"
#include "lib/db/read_ahead.h"

static bool is_written(const struct store *store)
{
    return store->role == STORE_HUB && (!store->is_rebuilding || store->feeds_rebuild);
}

void feed_mark(struct store *store, const char *table, const char *key)
{
    if (!is_written(store)) {
        return;
    }
    for (size_t i = 0; i < store->dirty_len; i++) {
        if (str_equal(store->dirty[i].key, key) && str_equal(store->dirty[i].table, table)) {
            return;
        }
    }
    if (store->dirty_len == store->dirty_cap) {
        store->dirty_cap = store->dirty_cap > 0 ? 2 * store->dirty_cap : 16;
        store->dirty = xrealloc(store->dirty, store->dirty_cap * sizeof *store->dirty);
    }
    struct dirty_row *row = &store->dirty[store->dirty_len++];
    bool fits =
        str_copy(row->table, sizeof row->table, table) && str_copy(row->key, sizeof row->key, key);
    assert(fits);
    (void)fits;
}

static int64_t next_seq(struct store *store)
{
    store->head_seq = feed_head(store) + 2;
    return store->head_seq - 1;
}

void numbers_forget(struct store *store)
{
    store->next_n = 0;
    store->head_seq = 0;
    store->is_nobody_waiting = false;
}

void feed_put(struct store *store, const char *table, const char *key, const char *scope,
              const char *body)
{
    if (store->vault->convert != NULL) {
        store->vault->convert(store, table, key, body);
    }
    if (!is_written(store)) {
        return;
    }
    int64_t seq = next_seq(store);
    db_run(store->db,
           "INSERT INTO feed(tbl, key, seq, deleted, scope, body) VALUES(?1, ?2, ?3, ?4, ?5, ?6)"
           " ON CONFLICT(tbl, key) DO UPDATE SET seq = excluded.seq, deleted = excluded.deleted,"
           " scope = excluded.scope, body = excluded.body",
           "ssiiss", table, key, seq, (int64_t)(body == NULL), scope, body != NULL ? body : "");
}

static void put_dirty(struct store *store, const struct dirty_row *dirty)
{
    for (size_t m = 0; store->mechanisms[m] != NULL; m++) {
        const struct replica_row *row = store->mechanisms[m]->rows;
        for (; row != NULL && row->table != NULL; row++) {
            if (str_equal(row->table, dirty->table)) {
                row->put(store, dirty->key);
                return;
            }
        }
    }
}

/* Nearly every booking marks a session, and a session that is not found is not written. */
static void read_sessions_ahead(struct store *store)
{
    if (db_read_ahead_begin(store->db)) {
        for (size_t i = 0; i < store->dirty_len; i++) {
            if (str_equal(store->dirty[i].table, "session")) {
                put_dirty(store, &store->dirty[i]);
            }
        }
        db_read_ahead_end(store->db);
    }
}

void feed_flush(struct store *store)
{
    read_sessions_ahead(store);
    for (size_t i = 0; i < store->dirty_len; i++) {
        put_dirty(store, &store->dirty[i]);
    }
    store->dirty_len = 0;
    if (store->head_seq > 0) {
        db_run(store->db,
               "INSERT INTO meta(key, value) VALUES('head_seq', CAST(?1 AS TEXT))"
               " ON CONFLICT(key) DO UPDATE SET value = excluded.value",
               "i", store->head_seq - 1);
    }
}

void feed_mark_ticket(struct store *store, const char *ticket)
{
    if (plant_is(store->env, PLANT_NOT_IN_FEED)) {
        return;
    }
    feed_mark(store, "ticket", ticket);
}

void feed_repeat(struct store *store, const char *table, const char *key, int64_t seq)
{
    if (key[0] != '\0' &&
        db_int(store->db, 0,
               "SELECT 1 FROM feed WHERE tbl = ?1 AND key = ?2 AND seq <= ?3 AND deleted = 0",
               "ssi", table, key, seq) != 0) {
        feed_mark(store, table, key);
    }
}

/* ---- runs ---- */

#define META_STARTS "starts"

int64_t feed_starts(struct store *store)
{
    int64_t starts = store_meta_int(store, META_STARTS, 0);
    /* Before they were counted, each was a run, and runs were kept. */
    return starts > 0 ? starts : db_int(store->db, 0, "SELECT count(*) FROM run", "");
}

int64_t feed_head(struct store *store)
{
    if (store->head_seq > 0) {
        return store->head_seq - 1;
    }
    return db_int(store->db, 0, "SELECT CAST(value AS INTEGER) FROM meta WHERE key = 'head_seq'",
                  "");
}

void feed_run_add(struct store *store)
{
    unsigned char random[16];
    char id[RUN_ID_SIZE];
    store->env->random(store->env->ctx, random, sizeof random);
    hex_encode(random, sizeof random, id);
    /* Later than the run before it even if the clock was set back: the order of runs tells where
     * each one ends. */
    db_run(store->db,
           "INSERT INTO run(first_seq, id, started_at) SELECT ?1, ?2,"
           " CASE WHEN max(started_at) >= ?3 THEN max(started_at) + 1 ELSE ?3 END FROM run",
           "isi", feed_head(store) + 1, id, store->env->wall(store->env->ctx));
}

enum status feed_run_start(struct store *store)
{
    enum status status = store_begin(store);
    if (status != OK) {
        return status;
    }
    store_meta_int_set(store, META_STARTS, feed_starts(store) + 1);
    feed_run_add(store);
    return store_commit(store);
}

void feed_begin_anew(struct store *store)
{
    if (store->role != STORE_HUB || store->is_rebuilding) {
        return;
    }
    db_run(store->db, "DELETE FROM run", "");
    feed_run_add(store);
}

/* ---- reading ---- */

static void current_run(struct store *store, char out[RUN_ID_SIZE])
{
    struct query *query = db_query(
        store->db, "SELECT id FROM run ORDER BY first_seq DESC, started_at DESC LIMIT 1", "");
    out[0] = '\0';
    if (query_next(query)) {
        str_copy(out, RUN_ID_SIZE, query_text(query, 0));
        query_end(query);
    }
}

/* The cursor's seq must have been given by the cursor's run or one before it: a run ends where the
 * next begins, the current one at the head. */
static bool cursor_is_known(struct store *store, const struct feed_cursor *cursor)
{
    int64_t end = db_int(store->db, -1,
                         "SELECT coalesce((SELECT min(b.first_seq) - 1 FROM run b WHERE"
                         " (b.first_seq, b.started_at, b.id) > (a.first_seq, a.started_at, a.id)),"
                         " ?2) FROM run a WHERE a.id = ?1",
                         "si", cursor->run, feed_head(store));
    return cursor->run[0] != '\0' && cursor->seq <= end;
}

/* Three scans in order of seq, merged; the index feed_scope serves each. */
#define ROWS_AFTER_SQL                                                                             \
    "SELECT tbl, key, seq, deleted, body FROM feed WHERE scope = '*' AND seq > ?1"                 \
    " UNION ALL SELECT tbl, key, seq, deleted, body FROM feed"                                     \
    " WHERE scope = 'station:' || ?2 AND seq > ?1"                                                 \
    " UNION ALL SELECT tbl, key, seq, deleted, body FROM feed"                                     \
    " WHERE scope = 'kiosk:' || ?3 AND seq > ?1 ORDER BY seq"

enum { PAGE_ROWS_MAX = 4096 };

/* The first row, or one more than a page may have. kiosk and station must hold as long as the query
 * runs. */
static struct query *rows_after(struct store *store, const char *kiosk, const char *station,
                                int64_t seq, bool is_page)
{
    return is_page ? db_query(store->db, ROWS_AFTER_SQL " LIMIT ?4 + 1", "issi", seq, station,
                              kiosk, (int64_t)PAGE_ROWS_MAX)
                   : db_query(store->db, ROWS_AFTER_SQL " LIMIT 1", "iss", seq, station, kiosk);
}

void feed_read_ahead(struct store *store, const char *kiosk, const char *station, int64_t seq,
                     bool is_page)
{
    query_end(rows_after(store, kiosk, station, seq, is_page));
}

bool feed_has_news(struct store *store, const char *kiosk, const char *station,
                   const struct feed_cursor *cursor)
{
    if (!cursor_is_known(store, cursor)) {
        return true;
    }
    char run[RUN_ID_SIZE];
    current_run(store, run);
    struct query *query = rows_after(store, kiosk, station, cursor->seq, false);
    bool has_news = query_next(query);
    if (has_news) {
        query_end(query);
    }
    return has_news || !str_equal(run, cursor->run);
}

static void put_row(struct query *query, struct buf *out)
{
    buf_puts(out, "{\"t\":");
    buf_put_json(out, query_text(query, 0));
    buf_puts(out, ",\"k\":");
    buf_put_json(out, query_text(query, 1));
    buf_printf(out, ",\"s\":%lld,\"d\":%d,\"b\":", (long long)query_int(query, 2),
               query_int(query, 3) != 0 ? 1 : 0);
    buf_puts(out, query_int(query, 3) != 0 ? "null" : query_text(query, 4));
    buf_putc(out, '}');
}

enum status feed_page(struct store *store, const char *kiosk, const char *station,
                      const struct feed_cursor *cursor, size_t max_bytes, struct buf *out,
                      struct feed_page *page)
{
    struct feed_page made = {.is_snapshot = !cursor_is_known(store, cursor)};
    size_t start = out->len;
    int64_t seq = made.is_snapshot ? 0 : cursor->seq;
    int64_t head = feed_head(store);
    current_run(store, made.cursor.run);
    struct query *query = rows_after(store, kiosk, station, seq, true);
    while (query_next(query)) {
        if (out->len - start >= max_bytes || made.rows == PAGE_ROWS_MAX) {
            made.has_more = true;
            query_end(query);
            break;
        }
        if (out->len > start) {
            buf_putc(out, ',');
        }
        put_row(query, out);
        seq = query_int(query, 2);
        made.rows++;
    }
    made.cursor.seq = made.has_more ? seq : head;
    enum status status = db_status(store->db);
    if (status == OK) {
        *page = made;
    }
    return status;
}
