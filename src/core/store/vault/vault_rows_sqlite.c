/* Stores a kiosk's encrypted rows, and decrypts them into tables in memory. */
#include <stdlib.h>
#include <string.h>

#include <jansson.h>

#include "base/hash.h"
#include "base/scope.h"
#include "base/str.h"
#include "core/store/database/spare.h"
#include "core/store/envelopes/erasure.h"
#include "core/store/internal.h"
#include "core/store/vault_private.h"
#include "lib/db/columns.h"

/* The key in the table meta of a counter that rises with every write to the vault. Each vault row
 * stores the counter's value at its last write. */
#define META_SEQ "vault_seq"
/* The key in the table meta of a counter that rises when a vault row is deleted, after which the
 * decrypted tables in memory are filled anew. */
#define META_EPOCH "vault_epoch"
/* Takes the place of a table's name in the vault row that holds the copy of an op's body. */
#define OF_OPS "op"

/* A row's text is padded to a multiple of STEP bytes before encryption, so that its length does not
 * give away what it says, such as a record's state. */
constexpr int STEP = 256;
constexpr int IDLE_S = 10 * MINUTE_S;

/* ---- storing ---- */

/* Hashes a row's key for binding to its ciphertext, so that equal texts in different rows are
 * encrypted differently. */
static int64_t bind_key(const char *key)
{
    return (int64_t)(hash_text(HASH_BEGIN, key) >> 1);
}

/* Pads and encrypts a row's text. The caller frees the result. */
static unsigned char *seal_text(struct store *store, const char *key, const char *text,
                                size_t *box_len)
{
    size_t text_len = strlen(text), len = text_len / STEP * STEP + STEP;
    SCOPED_FREE char *padded = xalloc(len);
    unsigned char *box = xalloc(len + COPY_OVERHEAD);
    memcpy(padded, text, text_len + 1);
    vault_key_make(store);
    copy_key_seal(&store->vault->key, bind_key(key), padded, len, box);
    keys_wipe(padded, len);
    *box_len = len + COPY_OVERHEAD;
    return box;
}

static instant find_over_at(const struct vault_table *table, const char *text)
{
    json_auto_t *body = table->over_at != nullptr ? json_loads(text, 0, nullptr) : nullptr;
    instant at = body != nullptr ? table->over_at(body) : 0;
    return at > 0 ? at - at % DAY_S + DAY_S : 0;
}

static int64_t raise_counter(struct store *store, const char *key)
{
    int64_t value = store_meta_int(store, key, 0) + 1;
    store_meta_int_set(store, key, value);
    return value;
}

static void note_deletion(struct store *store)
{
    if (db_changes(store->db) > 0) {
        (void)raise_counter(store, META_EPOCH);
        erasure_plan_to_empty_log(store);
    }
}

struct stored_row {
    const char *feed, *key;
    int64_t seq, op;
    instant over_at;
    unsigned char *box;
    size_t box_len;
};

/* Stores an encrypted row, and frees its ciphertext `box`. */
static void write_row(struct store *store, struct stored_row *row)
{
    db_run(store->db,
           "INSERT OR REPLACE INTO vault_row(tbl, key, seq, op, over_at, key_id, box)"
           " VALUES(?1, ?2, ?3, ?4, ?5, ?6, ?7)",
           "ssiiibb", row->feed, row->key, row->seq, row->op, row->over_at,
           store->vault->key_id.bytes, (size_t)OP_ID_SIZE, row->box, row->box_len);
    free(row->box);
}

/* Encrypts a row that an older software version stored in clear. If the vault already has that row,
 * it is kept: the hub has sent it since an earlier attempt at this conversion failed, so it is
 * newer. */
void vault_convert_row(struct store *store, const char *feed, const char *key, const char *text)
{
    if (db_int(store->db, 0, "SELECT 1 FROM vault_row WHERE tbl = ?1 AND key = ?2", "ss", feed,
               key) == 0) {
        struct stored_row row = {.feed = feed, .key = key};
        row.over_at = find_over_at(vault_find_table(store, feed), text);
        row.box = seal_text(store, key, text, &row.box_len);
        write_row(store, &row);
    }
}

void vault_keep_op(struct application *a)
{
    char id[2 * OP_ID_SIZE + 1];
    if (is_hub(a->store) || !vault_has_kind(a->store, a->op->kind)) {
        return;
    }
    hex_encode(a->op->id.bytes, OP_ID_SIZE, id);
    struct stored_row row = {
        .feed = OF_OPS, .key = id, .seq = raise_counter(a->store, META_SEQ), .op = a->n};
    row.box = seal_text(a->store, id, a->op->body, &row.box_len);
    write_row(a->store, &row);
    vault_key_store(a->store);
}

void vault_stage(struct store *store, const struct vault_table *table, const char *key,
                 const char *text, struct buf *out)
{
    size_t len = 0;
    SCOPED_FREE unsigned char *box = seal_text(store, key, text, &len);
    buf_puts(out, "{\"box\":");
    buf_put_json_hex(out, box, len);
    put_int(out, "over_at", find_over_at(table, text));
    buf_putc(out, '}');
}

/* Deletes the vault's copies of ops that the hub has already acknowledged. They are no longer
 * needed, because the sync response with an op's verdict also brings the rows that the op has
 * changed. */
void vault_drop_answered(struct store *store)
{
    db_run(store->db,
           "DELETE FROM vault_row WHERE tbl = '" OF_OPS "'"
           " AND NOT EXISTS (SELECT 1 FROM op o WHERE o.n = vault_row.op AND o.acked = 0)",
           "");
}

void vault_drop_refused(struct store *store)
{
    db_run(store->db,
           "DELETE FROM vault_row WHERE tbl = '" OF_OPS "' AND EXISTS (SELECT 1 FROM op o"
           " WHERE o.n = vault_row.op AND o.code IN('refused', 'parked'))",
           "");
    note_deletion(store);
}

/* Merges one row of the feed into the vault. `staged` has the columns tbl, key, deleted and
 * body. */
static void merge_row(struct store *store, struct query *staged, int64_t seq)
{
    struct stored_row row = {
        .feed = query_text(staged, 0), .key = query_text(staged, 1), .seq = seq};
    if (query_int(staged, 2) != 0) {
        db_run(store->db, "DELETE FROM vault_row WHERE tbl = ?1 AND key = ?2", "ss", row.feed,
               row.key);
        note_deletion(store);
        return;
    }
    json_auto_t *body = json_loads(query_text(staged, 3), 0, nullptr);
    row.over_at = row_int(body, "over_at");
    row.box_len = strlen(row_text(body, "box")) / 2;
    row.box = xalloc(row.box_len + 1);
    (void)hex_decode(row_text(body, "box"), row.box, row.box_len);
    write_row(store, &row);
}

void vault_merge(struct store *store, bool is_snapshot)
{
    int64_t seq = 0;
    bool has_members = is_snapshot, has_ops = false;
    if (is_snapshot) {
        db_run(store->db, "DELETE FROM vault_row WHERE tbl <> '" OF_OPS "'", "");
        note_deletion(store);
    }
    struct query *query = db_query(store->db, "SELECT tbl, key, deleted, body FROM stage", "");
    while (query_next(query)) {
        const char *feed = query_text(query, 0), *key = query_text(query, 1);
        has_members = has_members || str_equal(feed, "member");
        has_ops = has_ops || (str_equal(feed, "setting") && str_equal(key, "more_ops"));
        if (vault_find_table(store, feed) != nullptr) {
            seq = seq != 0 ? seq : raise_counter(store, META_SEQ);
            merge_row(store, query, seq);
        }
    }
    /* Which staff have the vault keys is checked again if the accounts have changed. So it is if
     * the setting "more_ops" has, which shows that the hub was upgraded and may now be able to
     * encrypt keys for staff. */
    if (has_members || has_ops) {
        vault_keys_follow_members(store);
    } else if (seq != 0) {
        vault_key_store(store);
    }
    if (has_ops && vault_box_stored(store, store->db) > 0) {
        erasure_plan_to_empty_log(store);
        spare_note_erasure(store);
        vault_purge_copies(store);
    }
}

void vault_forget(struct store *store, instant before)
{
    db_run(store->db, "DELETE FROM vault_row WHERE over_at <> 0 AND over_at < ?1", "i", before);
    note_deletion(store);
    db_run(store->db, "DELETE FROM vault_key WHERE id NOT IN (SELECT key_id FROM vault_row)", "");
    db_run(store->db, "DELETE FROM vault_reader WHERE key_id NOT IN (SELECT id FROM vault_key)",
           "");
}

/* ---- opening ---- */

/* A vault key, and whether the signed-in member could decrypt it. */
struct opened_key {
    struct op_id id;
    bool is_open;
    struct copy_key key;
};

struct opening {
    struct store *store;
    const struct member_keys *keys;
    struct buf opened; /* an array of struct opened_key */
};

static const struct opened_key *find_key(struct opening *opening, const struct op_id *id)
{
    struct opened_key one = {.id = *id};
    SCOPED_WIPE(one);
    size_t at = 0;
    while (at < opening->opened.len && memcmp(opening->opened.data + at, id, sizeof *id) != 0) {
        at += sizeof one;
    }
    if (at == opening->opened.len) {
        one.is_open = vault_key_open(opening->store, id, opening->keys, &one.key);
        buf_append(&opening->opened, &one, sizeof one);
    }
    return (const struct opened_key *)(opening->opened.data + at);
}

static void repeat_op(struct store *store, int64_t n, const char *id, const char *body)
{
    struct query *query =
        db_query(store->db, "SELECT kind, turn, judged_at FROM op WHERE n = ?1", "i", n);
    if (!query_next(query)) {
        return;
    }
    int kind = op_kind_parse(query_text(query, 0));
    struct op op = {.body = body};
    struct apply_context context = {.arrived_at = query_int(query, 2)};
    struct application a = {.store = store,
                            .op = &op,
                            .kind = (enum op_kind)(kind < 0 ? 0 : kind),
                            .context = &context,
                            .n = n,
                            .turn = query_int(query, 1),
                            .judged_at = query_int(query, 2)};
    query_end(query);
    if (kind >= 0 && hex_decode(id, op.id.bytes, sizeof op.id.bytes) &&
        body_parse(op_row_of(store, a.kind)->members, body, &a.body) == OK) {
        op_row_of(store, a.kind)->effect(&a);
        body_fini(&a.body);
    }
}

static void repeat_row(struct store *store, const char *feed, const char *key, const char *text)
{
    for (const struct mechanism *const *one = store->mechanisms; *one != nullptr; one++) {
        const struct replica_row *row = (*one)->vault != nullptr ? (*one)->rows : nullptr;
        for (; row != nullptr && row->table != nullptr; row++) {
            if (str_equal(row->table, feed)) {
                json_auto_t *body = json_loads(text, 0, nullptr);
                row->merge(store, key, text, body);
            }
        }
    }
}

#define VAULT_COLUMNS(FIRST, NEXT)                                                                 \
    FIRST(VAULT_COLUMN_TABLE, "tbl")                                                               \
    NEXT(VAULT_COLUMN_KEY, "key")                                                                  \
    NEXT(VAULT_COLUMN_OP, "op")                                                                    \
    NEXT(VAULT_COLUMN_KEY_ID, "key_id")                                                            \
    NEXT(VAULT_COLUMN_BOX, "box")
enum { COLUMNS_NUMBERED(VAULT_COLUMNS) };

/* Decrypts one vault row into the tables in memory. Returns false if the member cannot decrypt
 * it. */
static bool open_row(struct opening *opening, struct query *row)
{
    struct op_id id = {};
    size_t len = 0;
    const void *bytes = query_blob(row, VAULT_COLUMN_KEY_ID, &len);
    memcpy(id.bytes, bytes, len < OP_ID_SIZE ? len : OP_ID_SIZE);
    const struct opened_key *key = find_key(opening, &id);
    const char *name = query_text(row, VAULT_COLUMN_KEY);
    bytes = query_blob(row, VAULT_COLUMN_BOX, &len);
    SCOPED_FREE char *text = xalloc(len + 1);
    bool is_open = key->is_open && copy_key_open(&key->key, bind_key(name), bytes, len, text);
    if (is_open && query_int(row, VAULT_COLUMN_OP) != 0) {
        repeat_op(opening->store, query_int(row, VAULT_COLUMN_OP), name, text);
    } else if (is_open) {
        repeat_row(opening->store, query_text(row, VAULT_COLUMN_TABLE), name, text);
    }
    keys_wipe(text, len);
    return is_open;
}

void vault_open(struct store *store, const struct member_keys *keys)
{
    struct vault_state *state = store->vault;
    struct opening opening = {.store = store, .keys = keys};
    if (is_hub(store)) {
        return;
    }
    int64_t failures = store_failures(store);
    db_run(store->db, "SAVEPOINT vault", "");
    int64_t epoch = store_meta_int(store, META_EPOCH, 0);
    if (!state->is_open || state->has_gaps || state->epoch != epoch) {
        vault_hide_tables(store); /* A read-only connection has no tables in memory yet. */
        vault_empty_tables(store);
        state->seq = -1;
    }
    bool is_whole = store_meta_int(store, META_PLAIN_ROWS, 0) == 0;
    struct query *query =
        db_query(store->db,
                 "SELECT " COLUMNS_SQL(VAULT_COLUMNS) " FROM vault_row WHERE seq > ?1 ORDER BY seq",
                 "i", state->seq);
    while (query_next(query)) {
        is_whole = open_row(&opening, query) && is_whole;
    }
    state->seq = store_meta_int(store, META_SEQ, 0);
    db_run(store->db, "RELEASE vault", "");
    state->epoch = epoch;
    state->is_open = true;
    state->has_gaps = !is_whole || store_failures(store) != failures;
    state->opened_at = store->env->wall(store->env->ctx);
    db_clear(store->db);
    if (opening.opened.len > 0) {
        keys_wipe(opening.opened.data, opening.opened.len);
    }
    buf_fini(&opening.opened);
}

void vault_close(struct store *store)
{
    if (store->vault->is_open) {
        vault_empty_tables(store);
        store->vault->is_open = store->vault->has_gaps = false;
    }
}

void vault_close_idle(struct store *store, instant *next_at)
{
    instant now = store->env->wall(store->env->ctx), end = store->vault->opened_at + IDLE_S;
    if (now >= end || now < store->vault->opened_at) {
        vault_close(store);
    }
    if (store->vault->is_open && (*next_at == 0 || end < *next_at)) {
        *next_at = end;
    }
}

bool vault_has_gaps(const struct store *store)
{
    return store->vault->has_gaps;
}
