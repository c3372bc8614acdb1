/* The ops this kiosk has made, as the hub gets them. */
#include <string.h>

#include "base/str.h"
#include "core/store/envelopes/erasure.h"
#include "core/store/internal.h"
#include "core/store/ops/replica.h"
#include "core/store/vault_private.h"

static void put_hex(struct buf *out, const char *name, struct query *query, int column)
{
    size_t len = 0;
    const unsigned char *bytes = query_blob(query, column, &len);
    buf_printf(out, ",\"%s\":", name);
    buf_put_json_hex(out, bytes, len);
}

static size_t box_len(struct query *query)
{
    size_t len = 0;
    query_blob(query, 13, &len);
    return len;
}

static void put_envelope(struct query *query, struct buf *out)
{
    buf_puts(out, ",\"envelope\":{\"key_id\":");
    buf_put_json(out, query_text(query, 12));
    if (box_len(query) > OUTBOX_BOX_MAX) {
        buf_printf(out, ",\"len\":%zu", box_len(query));
    } else {
        put_hex(out, "box", query, 13);
    }
    if (!query_is_null(query, 14)) {
        put_hex(out, "contact", query, 14);
    }
    buf_printf(out, ",\"erase_days\":%lld}", (long long)query_int(query, 15));
}

static void put_op(struct query *query, struct buf *out)
{
    buf_printf(out, "{\"seq\":%lld", (long long)query_int(query, 0));
    put_hex(out, "id", query, 1);
    buf_puts(out, ",\"kind\":");
    buf_put_json(out, query_text(query, 2));
    buf_printf(out, ",\"wall\":%lld", (long long)query_int(query, 3));
    if (!query_is_null(query, 4)) {
        buf_printf(out, ",\"offset\":%lld", (long long)query_int(query, 4));
    }
    buf_printf(out, ",\"revision\":%lld,\"body\":", (long long)query_int(query, 5));
    buf_put_json(out, query_text(query, 6));
    put_hex(out, "chain", query, 7);
    if (!query_is_null(query, 11)) {
        put_hex(out, "envelope_hash", query, 11);
    }
    if (!query_is_null(query, 12)) {
        put_envelope(query, out);
    }
    /* What was told for good, here or by a hub; a restored hub judges the rest anew. */
    if (!str_equal(query_text(query, 8), "provisional")) {
        buf_puts(out, ",\"verdict\":");
        buf_puts(out, query_text(query, 9));
    }
    buf_putc(out, '}');
}

enum status outbox_read(struct store *store, int64_t after_seq, int max, size_t max_bytes,
                        struct buf *out, int64_t *last_seq, int64_t *remaining)
{
    char kiosk[META_VALUE_MAX] = "";
    size_t start = out->len;
    int64_t acked = plant_is(store->env, PLANT_NOT_OFFERED_AGAIN) ? outbox_acked_until(store) : 0;
    after_seq = acked > after_seq ? acked : after_seq;
    int64_t last = after_seq;
    store_meta_get(store, "kiosk", kiosk, sizeof kiosk);
    struct query *query = db_query(
        store->db,
        "SELECT o.seq, o.id, o.kind, o.wall, o.offset_s, o.revision, o.body, o.chain, o.code,"
        " o.data, o.acked, o.envelope_hash, e.key_id, e.box, e.contact, e.erase_days"
        " FROM op o LEFT JOIN envelope e ON e.op = o.n WHERE o.kiosk = ?1"
        " AND o.incarnation = (SELECT incarnation FROM kiosk WHERE id = ?1) AND o.seq > ?2"
        " ORDER BY o.seq LIMIT ?3",
        "sii", kiosk, after_seq, (int64_t)max);
    while (query_next(query)) {
        size_t before = out->len;
        if (before > start) {
            buf_putc(out, ',');
        }
        put_op(query, out);
        if (before > start && out->len - start > max_bytes) {
            out->len = before;
            out->data[before] = '\0';
            query_end(query);
        } else {
            last = query_int(query, 0);
        }
    }
    int64_t rest =
        db_int(store->db, 0, "SELECT count(*) FROM op WHERE acked = 0 AND seq > ?1", "i", last);
    enum status status = db_status(store->db);
    db_clear(store->db);
    if (status == OK) {
        *last_seq = last;
        *remaining = rest;
    }
    return status;
}

int64_t outbox_acked_until(struct store *store)
{
    int64_t first =
        db_int(store->db, 0, "SELECT seq FROM op WHERE acked = 0 ORDER BY n LIMIT 1", "");
    if (first > 0) {
        return first - 1;
    }
    unsigned char chain[HASH_SIZE];
    int64_t seq = 0;
    outbox_head(store, &seq, chain);
    return seq;
}

#define UNDECIDED_AFTER                                                                            \
    "kiosk = ?1 AND incarnation = (SELECT incarnation FROM kiosk WHERE id = ?1) AND seq > ?2"      \
    " AND acked = 1 AND code = 'provisional'"

enum status outbox_ask_again(struct store *store, int64_t hub_seq)
{
    char kiosk[META_VALUE_MAX] = "";
    int64_t failures = store_failures(store);
    store_meta_get(store, "kiosk", kiosk, sizeof kiosk);
    bool has_any = db_int(store->db, 0, "SELECT 1 FROM op WHERE " UNDECIDED_AFTER " LIMIT 1", "si",
                          kiosk, hub_seq) != 0;
    if (!has_any) {
        db_clear(store->db);
        return store_failures(store) == failures ? OK : ERR_IO;
    }
    enum status status = store_begin(store);
    if (status != OK) {
        return status;
    }
    db_run(store->db, "UPDATE op SET acked = 0 WHERE " UNDECIDED_AFTER, "si", kiosk, hub_seq);
    return store_commit(store);
}

int64_t outbox_head(struct store *store, int64_t *seq, unsigned char chain[HASH_SIZE])
{
    char kiosk[META_VALUE_MAX] = "";
    int64_t incarnation = 0;
    store_meta_get(store, "kiosk", kiosk, sizeof kiosk);
    struct query *query = db_query(
        store->db, "SELECT last_seq, chain, incarnation FROM kiosk WHERE id = ?1", "s", kiosk);
    *seq = 0;
    memset(chain, 0, HASH_SIZE);
    if (query_next(query)) {
        size_t len = 0;
        const void *bytes = query_blob(query, 1, &len);
        *seq = query_int(query, 0);
        incarnation = query_int(query, 2);
        if (len == HASH_SIZE) {
            memcpy(chain, bytes, len);
        }
        query_end(query);
    }
    return incarnation;
}

bool outbox_chain_at(struct store *store, int64_t seq, unsigned char chain[HASH_SIZE])
{
    char kiosk[META_VALUE_MAX] = "";
    store_meta_get(store, "kiosk", kiosk, sizeof kiosk);
    struct query *query =
        db_query(store->db,
                 "SELECT chain FROM op WHERE kiosk = ?1 AND seq = ?2"
                 " AND incarnation = (SELECT incarnation FROM kiosk WHERE id = ?1)",
                 "si", kiosk, seq);
    memset(chain, 0, HASH_SIZE);
    if (!query_next(query)) {
        return false;
    }
    size_t len = 0;
    const void *bytes = query_blob(query, 0, &len);
    memcpy(chain, bytes, len == HASH_SIZE ? len : 0);
    query_end(query);
    return len == HASH_SIZE;
}

/* ---- a new life ---- */

/* The n-th op gets its number and its link in the new chain. */
static void renumber(struct store *store, int64_t n, struct op *op, struct chain_head *head)
{
    static const unsigned char none[HASH_SIZE];
    op->incarnation = head->incarnation;
    op->seq = head->last_seq + 1;
    op_chain(store->env, head->last_seq > 0 ? head->chain : none, op, op->chain);
    db_run(store->db, "UPDATE op SET incarnation = ?2, seq = ?3, chain = ?4 WHERE n = ?1", "iiib",
           n, op->incarnation, op->seq, op->chain, sizeof op->chain);
    head->last_seq = op->seq;
    memcpy(head->chain, op->chain, sizeof head->chain);
}

static bool renumber_next(struct store *store, struct chain_head *head, int64_t *after,
                          struct arena *arena)
{
    /* With the index on kiosk, each call would read and sort all ops. */
    struct query *query =
        db_query(store->db,
                 "SELECT n, id, kiosk, kind, wall, offset_s, revision, body, envelope_hash FROM op"
                 " WHERE n > ?1 AND +kiosk = ?2 ORDER BY n LIMIT 1",
                 "is", *after, head->kiosk);
    if (!query_next(query)) {
        return false;
    }
    struct op op = {.wall = query_int(query, 4),
                    .has_offset = !query_is_null(query, 5),
                    .offset_s = query_int(query, 5),
                    .revision = query_int(query, 6),
                    .body = arena_strdup(arena, query_text(query, 7))};
    int64_t n = query_int(query, 0);
    size_t len = 0;
    const void *bytes = query_blob(query, 1, &len);
    memcpy(op.id.bytes, bytes, len < OP_ID_SIZE ? len : OP_ID_SIZE);
    str_copy(op.kiosk, sizeof op.kiosk, query_text(query, 2));
    str_copy(op.kind, sizeof op.kind, query_text(query, 3));
    bytes = query_blob(query, 8, &len);
    op.has_envelope = len == HASH_SIZE;
    if (op.has_envelope) {
        memcpy(op.envelope_hash, bytes, len);
    }
    query_end(query);
    renumber(store, n, &op, head);
    *after = n;
    return true;
}

enum status outbox_new_life(struct store *store, int64_t incarnation)
{
    char kiosk[META_VALUE_MAX] = "";
    struct arena arena = {0};
    enum status status = store_begin(store);
    if (status != OK) {
        return status;
    }
    store_meta_get(store, "kiosk", kiosk, sizeof kiosk);
    struct chain_head *head = head_find(store, kiosk);
    if (head == NULL) {
        store_rollback(store);
        return ERR_NOT_FOUND;
    }
    head->incarnation = incarnation;
    head->last_seq = 0;
    memset(head->chain, 0, sizeof head->chain);
    head->is_dirty = true;
    int64_t after = 0;
    while (renumber_next(store, head, &after, &arena)) {
        arena_reset(&arena);
    }
    arena_fini(&arena);
    return store_commit(store);
}

enum status outbox_forget(struct store *store, instant before)
{
    enum status status = store_begin(store);
    if (status != OK) {
        return status;
    }
    /* Only what no ticket page needs goes. */
    for (size_t m = 0; store->mechanisms[m] != NULL; m++) {
        if (store->mechanisms[m]->ticket != NULL) {
            store->mechanisms[m]->ticket->forget(store, before);
        }
    }
    for (size_t m = 0; store->mechanisms[m] != NULL; m++) {
        const struct replica_row *row = store->mechanisms[m]->rows;
        for (; row != NULL && row->table != NULL; row++) {
            if (row->forget != NULL) {
                row->forget(store, before);
            }
        }
    }
    vault_forget(store, before);
    db_run(store->db, "DELETE FROM staff_item WHERE at < ?1", "i", before);
    db_run(store->db,
           "DELETE FROM envelope WHERE op IN " OLD_OPS " AND op NOT IN (SELECT op FROM ticket)",
           "i", before);
    if (db_changes(store->db) > 0) {
        erasure_plan_to_empty_log(store);
    }
    db_run(store->db,
           "DELETE FROM op WHERE n IN " OLD_OPS
           " AND n NOT IN (SELECT op FROM ticket UNION SELECT op FROM envelope)"
           " AND n < (SELECT max(n) FROM op)",
           "i", before);
    return store_commit(store);
}
