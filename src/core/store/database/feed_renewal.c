#include "core/store/database/feed_renewal.h"

#include <stdio.h>
#include <string.h>

#include "base/scope.h"
#include "base/str.h"
#include "base/version.h"
#include "core/content/catalogue/elsewhere.h"
#include "core/store/database/feed.h"
#include "core/store/database/schema.h"
#include "core/store/internal.h"
#include "lib/db/columns.h"

#define FEED_RENEWAL_DUE "feed_renewal"
#define META_RELEASE "feed_release" /* the release that last started on this database */
#define META_TABLE "feed_renewed_table"
#define META_KEY "feed_renewed_key"

/* Each round of rewriting the feed is limited in rows and in time, because requests to the hub wait
 * while it runs. */
constexpr int ROUND_MAX = 1000;
constexpr int ROUND_MS = 40;

/* The table and key of the feed row that was rewritten last. */
struct position {
    char table[META_VALUE_MAX], key[META_VALUE_MAX];
};

/* Saves the position, and schedules the next round of renewal for `at`. No status is returned,
 * because a failed write fails the whole batch. */
static void plan_round(struct store *store, const struct position *after, instant at)
{
    if (store_meta_set(store, META_TABLE, after->table) == OK &&
        store_meta_set(store, META_KEY, after->key) == OK) {
        due_set(store, FEED_RENEWAL_DUE, "all", at);
    }
}

enum status feed_renewal_begin(struct store *store)
{
    char own[META_VALUE_MAX], last[META_VALUE_MAX];
    (void)snprintf(own, sizeof own, "%s/%d", version_text, schema_version_latest());
    if (store_meta_get(store, META_RELEASE, last, sizeof last) && str_equal(last, own)) {
        return OK;
    }
    enum status status = store_begin(store);
    if (status != OK) {
        return status;
    }
    if (store_meta_set(store, META_RELEASE, own) == OK && feed_starts(store) > 0) {
        plan_round(store, &(struct position){"", ""}, store->env->wall(store->env->ctx));
        /* The digests of other stations' offers are marked for the feed, because an earlier
         * software version may not have written them at all. */
        feed_mark(store, ELSEWHERE_TABLE, "");
    }
    return store_commit(store);
}

void feed_renewal_read_last_version(struct store *store, char out[META_VALUE_MAX])
{
    bool is_there = store_meta_get(store, META_RELEASE, out, META_VALUE_MAX);
    out[is_there ? strcspn(out, "/") : 0] = '\0';
}

/* Returns the hooks that write this table's feed rows. Returns NULL for a table without such a
 * hook, such as the content, whose feed rows are written by the code that changes them. */
static const struct replica_row *find_writer(const struct store *store, const char *table)
{
    for (size_t m = 0; store->mechanisms[m] != nullptr; m++) {
        const struct replica_row *row = store->mechanisms[m]->rows;
        for (; row != nullptr && row->table != nullptr; row++) {
            if (row->put != nullptr && str_equal(row->table, table)) {
                return row;
            }
        }
    }
    return nullptr;
}

#define FEED_COLUMNS(FIRST, NEXT)                                                                  \
    FIRST(FEED_COLUMN_SEQ, "seq")                                                                  \
    NEXT(FEED_COLUMN_TABLE, "tbl")                                                                 \
    NEXT(FEED_COLUMN_KEY, "key")                                                                   \
    NEXT(FEED_COLUMN_SCOPE, "scope")                                                               \
    NEXT(FEED_COLUMN_BODY, "body")
enum { COLUMNS_NUMBERED(FEED_COLUMNS) };

/* Rewrites the next feed row after the position `at` from the current data, and moves the position
 * to it. Returns false after the last row. */
static bool renew_row(struct store *store, struct position *at)
{
    struct query *query = db_query(
        store->db,
        "SELECT " COLUMNS_SQL(
            FEED_COLUMNS) " FROM feed"
                          " WHERE (tbl, key) > (?1, ?2) AND deleted = 0 ORDER BY tbl, key LIMIT 1",
        "ss", at->table, at->key);
    if (!query_next(query)) {
        return false;
    }
    SCOPED_ARENA arena = {};
    int64_t seq = query_int(query, FEED_COLUMN_SEQ);
    const char *table = arena_strdup(&arena, query_text(query, FEED_COLUMN_TABLE));
    const struct replica_row *writer = find_writer(store, table);
    const char *key = arena_strdup(&arena, query_text(query, FEED_COLUMN_KEY));
    const char *scope = arena_strdup(&arena, query_text(query, FEED_COLUMN_SCOPE));
    const char *body = arena_strdup(&arena, query_text(query, FEED_COLUMN_BODY));
    query_end(query);
    if (writer != nullptr) {
        writer->put(store, key);
        /* The row keeps its scope, so it goes to the same kiosks. An unchanged row also keeps its
         * sequence number, so they do not get it again. */
        db_run(store->db,
               "UPDATE feed SET scope = ?3, seq = CASE WHEN body = ?4 THEN ?5 ELSE seq END"
               " WHERE tbl = ?1 AND key = ?2",
               "ssssi", writer->table, key, scope, body, seq);
    }
    return str_copy(at->table, sizeof at->table, table) && str_copy(at->key, sizeof at->key, key);
}

static void run_round(struct store *store, const struct due_row *due, instant now)
{
    struct position at = {"", ""};
    (void)store_meta_get(store, META_TABLE, at.table, sizeof at.table);
    (void)store_meta_get(store, META_KEY, at.key, sizeof at.key);
    bool has_more = false;
    int64_t until_ms = store->env->mono_ms(store->env->ctx) + ROUND_MS;
    int done = 0;
    do {
        has_more = renew_row(store, &at);
    } while (has_more && ++done < ROUND_MAX && store->env->mono_ms(store->env->ctx) < until_ms);
    if (has_more) {
        plan_round(store, &at, now + 1);
    } else {
        db_run(store->db, "DELETE FROM due WHERE kind = ?1", "s", due->kind);
    }
}

static void reset_round(struct store *store, const char *kind, instant now)
{
    db_run(store->db, "UPDATE due SET at = ?2 WHERE kind = ?1", "si", kind, now);
}

static const struct due_kind due[] = {{FEED_RENEWAL_DUE, run_round, reset_round}, {0}};
const struct mechanism mechanism_feed_renewal = {.due = due};
