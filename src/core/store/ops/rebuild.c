/* Every derived table again from ops and recorded verdicts. */
#include <stdio.h>
#include <string.h>

#include "base/str.h"
#include "core/store/envelopes/search_block.h"
#include "core/store/envelopes/typed.h"
#include "core/store/internal.h"
#include "core/store/ops/mending.h"

static void set_aside(struct store *store)
{
    struct db *db = store->db;
    char sql[512];
    db_script(db, "DROP TABLE IF EXISTS temp.kept_session; DROP TABLE IF EXISTS temp.kept_pool;"
                  "CREATE TEMP TABLE kept_session AS SELECT id, is_over FROM session;"
                  "CREATE TEMP TABLE kept_pool AS SELECT session, owner, recall FROM pool;"
                  "CREATE INDEX kept_session_id ON kept_session(id);"
                  "CREATE INDEX kept_pool_id ON kept_pool(session, owner)");
    for (size_t m = 0; store->mechanisms[m] != NULL; m++) {
        const struct derived_row *row = store->mechanisms[m]->derived;
        for (; row != NULL && row->table != NULL; row++) {
            snprintf(
                sql, sizeof sql,
                "DROP TABLE IF EXISTS temp.old_%s; CREATE TEMP TABLE old_%s AS SELECT %s FROM %s;"
                "DELETE FROM %s",
                row->table, row->table, row->columns, row->table, row->table);
            db_script(db, sql);
        }
    }
    /* Kiosks keep their keys and chains; only who is active is derived again. */
    db_script(db, "DROP TABLE IF EXISTS temp.old_kiosk;"
                  "CREATE TEMP TABLE old_kiosk AS SELECT * FROM kiosk;"
                  "DELETE FROM kiosk");
}

static void replay_one(struct store *store, struct query *query, struct arena *arena)
{
    struct op op = {.has_envelope = !query_is_null(query, 11)};
    struct apply_context context = {.arrived_at = query_int(query, 9)};
    struct application a = {.store = store, .op = &op, .context = &context};
    struct envelope envelope = {0};
    size_t len = 0;
    const void *id = query_blob(query, 1, &len);
    memcpy(op.id.bytes, id, len < OP_ID_SIZE ? len : OP_ID_SIZE);
    str_copy(op.kiosk, sizeof op.kiosk, query_text(query, 2));
    str_copy(op.kind, sizeof op.kind, query_text(query, 3));
    op.body = arena_strdup(arena, query_text(query, 4));
    a.n = query_int(query, 0);
    a.turn = query_int(query, 6);
    a.judged_at = query_int(query, 7);
    a.has_clock = true;
    a.envelope = op.has_envelope ? &envelope : NULL;
    bool has_effect = verdict_from_json(query_text(query, 5), &a.verdict) == OK &&
                      a.verdict.code != VERDICT_REFUSED && a.verdict.code != VERDICT_PARKED &&
                      query_int(query, 10) == 0;
    int kind = op_kind_parse(op.kind);
    if (kind >= 0 && !query_is_null(query, 12) && op_makes_ticket((enum op_kind)kind)) {
        ticket_add(store, &op, (enum op_kind)kind, a.n, query_text(query, 12));
    }
    if (!has_effect || kind < 0 ||
        body_parse(op_row_of(store, (enum op_kind)kind)->members, op.body, &a.body) != OK) {
        return;
    }
    a.kind = (enum op_kind)kind;
    if (a.kind != OP_ERASE) { /* what is erased stays erased */
        apply_effect(&a);
        typed_replay(&a);
    }
    for (size_t m = 0; a.kind == OP_ERASE && store->mechanisms[m] != NULL; m++) {
        if (store->mechanisms[m]->attend != NULL) {
            store->mechanisms[m]->attend(&a); /* what hangs on the record goes again */
        }
    }
    body_fini(&a.body);
}

/* The kiosks get every row that the older release may have written differently. */
static void mend_one(struct store *store, struct query *query, struct arena *arena,
                     struct mending *mending)
{
    store->feeds_rebuild = store->feeds_rebuild || query_int(query, 9) >= mending->since;
    if (!str_equal(query_text(query, 8), verdict_code_word(VERDICT_PARKED)) ||
        !mending_revive(store, mending, query_int(query, 0))) {
        replay_one(store, query, arena);
    }
    if (store->dirty_len > 0) {
        feed_flush(store);
    }
}

/* `mending` may be NULL. */
static void replay(struct store *store, struct mending *mending)
{
    struct arena arena = {0};
    struct query *query =
        db_scan(store->db,
                "SELECT n, id, kiosk, kind, body, data, turn, judged_at, code, arrived_at, waits,"
                " envelope_hash, ticket FROM op ORDER BY turn",
                "");
    while (query_next(query)) {
        if (mending != NULL) {
            mend_one(store, query, &arena, mending);
        } else {
            replay_one(store, query, &arena);
        }
        arena_reset(&arena);
    }
    query_end(query);
    arena_fini(&arena);
}

static bool compare_table(struct db *db, const char *table, const char *columns, char *difference,
                          size_t size)
{
    struct buf sql = {0};
    buf_printf(
        &sql,
        "SELECT count(*) FROM ("
        "SELECT * FROM (SELECT %s FROM %s EXCEPT SELECT %s FROM temp.old_%s) AS added"
        " UNION ALL SELECT * FROM (SELECT %s FROM temp.old_%s EXCEPT SELECT %s FROM %s) AS gone"
        ") AS both_ways",
        columns, table, columns, table, columns, table, columns, table);
    int64_t n = db_int(db, -1, sql.data, "");
    db_forget(db, sql.data);
    buf_fini(&sql);
    if (n != 0 && difference[0] == '\0') {
        snprintf(difference, size, "%s: %lld rows differ", table, (long long)n);
    }
    return n == 0;
}

static bool compare(struct store *store, char *difference, size_t size)
{
    struct db *db = store->db;
    bool same = true;
    for (size_t m = 0; store->mechanisms[m] != NULL; m++) {
        const struct derived_row *row = store->mechanisms[m]->derived;
        for (; row != NULL && row->table != NULL; row++) {
            same = compare_table(db, row->table, row->columns, difference, size) && same;
        }
    }
    return compare_table(db, "kiosk", "id, station, number, key, state", difference, size) && same;
}

/* What is bookkeeping of this node and stands in no op. */
static void bring_back(struct db *db)
{
    db_script(db, "UPDATE session SET is_over = coalesce((SELECT o.is_over FROM temp.kept_session o"
                  " WHERE o.id = session.id), 0);"
                  "UPDATE pool SET recall = coalesce((SELECT o.recall FROM temp.kept_pool o"
                  " WHERE o.session = pool.session AND o.owner = pool.owner), 0)");
    db_script(db, "UPDATE kiosk SET (enrolled_at, incarnation, last_seq, chain, last_contact) ="
                  " (SELECT o.enrolled_at, o.incarnation, o.last_seq, o.chain, o.last_contact"
                  "  FROM temp.old_kiosk o WHERE o.id = kiosk.id)"
                  " WHERE id IN (SELECT id FROM temp.old_kiosk)");
}

/* Returns whether the tables are the same as before. */
static bool rebuild(struct store *store, struct mending *mending, char *difference, size_t size)
{
    difference[0] = '\0';
    store->is_rebuilding = true;
    set_aside(store);
    catalogue_forget(store);
    heads_forget(store);
    replay(store, mending);
    bool is_same = compare(store, difference, size);
    bring_back(store->db);
    search_block_drop_all(store);
    store->is_rebuilding = store->feeds_rebuild = false;
    heads_forget(store);
    return is_same;
}

enum status store_rebuild(struct store *store, bool *same, char *difference, size_t size)
{
    enum status status = store_begin(store);
    if (status != OK) {
        return status;
    }
    bool is_same = rebuild(store, NULL, difference, size);
    status = store_commit(store);
    if (status == OK) {
        *same = is_same;
    }
    return status;
}

bool mending_rebuild(struct store *store, struct mending *mending)
{
    char difference[256];
    if (rebuild(store, mending, difference, sizeof difference) && mending->revived == 0) {
        return false;
    }
    mending_release_waiting(store);
    due_set_content(store);
    feed_begin_anew(store);
    return true;
}
