/* The keys of a kiosk's encrypted rows. Each connection makes its own key, and uses it for as long
 * as it is open. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <jansson.h>

#include "base/scope.h"
#include "base/str.h"
#include "core/domain/member_sql.h"
#include "core/store/envelopes/erasure.h"
#include "core/store/internal.h"
#include "core/store/vault_private.h"

/* This label is put before a vault key when it is encrypted for the hub. The hub requires it, so
 * that a kiosk cannot make the hub decrypt anything else. */
static const char label[] = "yizhan rows 1";

enum {
    WRAPPED_SIZE = KEY_SIZE + SEAL_OVERHEAD,
    LABELLED_SIZE = sizeof label + KEY_SIZE,
    FOR_HUB_SIZE = LABELLED_SIZE + SEAL_OVERHEAD,
};

/* Selects the public keys of all staff of the station ?1. All of them may read the vault, because
 * every role sees care alerts. */
#define READERS                                                                                    \
    "SELECT box_key FROM member WHERE is_active = 1 AND station IN('', ?1) AND " MEMBER_IS_STAFF_SQL

static void derive(const unsigned char secret[KEY_SIZE], struct copy_key *out)
{
    struct hub_keys source = {};
    SCOPED_WIPE(source);
    memcpy(source.box_secret, secret, KEY_SIZE);
    copy_key_derive(&source, out);
}

static void read_station(struct store *store, char out[META_VALUE_MAX])
{
    out[0] = '\0';
    (void)store_meta_get(store, "station", out, META_VALUE_MAX);
}

bool vault_find_hub_key(struct store *store, unsigned char out[KEY_SIZE])
{
    char hex[META_VALUE_MAX];
    return store_setting_get(store, "box_key", hex, sizeof hex) && hex_decode(hex, out, KEY_SIZE) &&
           box_key_is_usable(out);
}

void vault_key_make(struct store *store)
{
    struct vault_state *state = store->vault;
    if (!state->has_key) {
        store->env->random(store->env->ctx, state->key_id.bytes, OP_ID_SIZE);
        store->env->random(store->env->ctx, state->secret, KEY_SIZE);
        derive(state->secret, &state->key);
        state->has_key = true;
    }
}

/* Returns a JSON object that maps each public key in the query's rows to `secret`, a vault key,
 * encrypted for that public key. */
static json_t *wrap_for(const struct env *env, struct query *readers,
                        const unsigned char secret[KEY_SIZE])
{
    json_t *all = json_object();
    while (query_next(readers)) {
        unsigned char wrapped[WRAPPED_SIZE];
        char name[2 * KEY_SIZE + 1], hex[2 * WRAPPED_SIZE + 1];
        size_t len = 0;
        const unsigned char *reader = query_blob(readers, 0, &len);
        if (len == KEY_SIZE && box_key_is_usable(reader)) {
            personal_seal(env, reader, secret, KEY_SIZE, wrapped);
            hex_encode(reader, KEY_SIZE, name);
            hex_encode(wrapped, sizeof wrapped, hex);
            json_object_set_new(all, name, json_string(hex));
        }
    }
    return all;
}

static void add_readers(struct store *store, const struct op_id *id, json_t *all)
{
    const char *name = nullptr;
    json_t *value = nullptr;
    json_object_foreach(all, name, value)
    {
        unsigned char reader[KEY_SIZE], wrapped[WRAPPED_SIZE];
        if (hex_decode(name, reader, sizeof reader) &&
            hex_decode(row_text(all, name), wrapped, sizeof wrapped)) {
            db_run(store->db,
                   "INSERT INTO vault_reader(key_id, box_key, wrapped) SELECT id, ?2, ?3"
                   " FROM vault_key WHERE id = ?1 ON CONFLICT DO NOTHING",
                   "bbb", id->bytes, sizeof id->bytes, reader, sizeof reader, wrapped,
                   sizeof wrapped);
        }
    }
}

static void add_key(struct store *store)
{
    const struct vault_state *state = store->vault;
    unsigned char hub[KEY_SIZE], labelled[LABELLED_SIZE], for_hub[FOR_HUB_SIZE];
    SCOPED_WIPE(labelled);
    bool has_hub = vault_find_hub_key(store, hub);
    if (has_hub) {
        memcpy(labelled, label, sizeof label);
        memcpy(labelled + sizeof label, state->secret, KEY_SIZE);
        personal_seal(store->env, hub, labelled, sizeof labelled, for_hub);
    }
    db_run(store->db,
           "INSERT INTO vault_key(id, for_hub, is_old) VALUES(?1, ?2, 0)"
           " ON CONFLICT(id) DO UPDATE SET for_hub = excluded.for_hub",
           "bb", state->key_id.bytes, (size_t)OP_ID_SIZE, has_hub ? for_hub : nullptr,
           sizeof for_hub);
}

void vault_key_store(struct store *store)
{
    const struct vault_state *state = store->vault;
    char station[META_VALUE_MAX];
    if (!state->has_key) {
        return;
    }
    if (db_int(store->db, 0, "SELECT 1 FROM vault_key WHERE id = ?1 AND for_hub IS NOT NULL", "b",
               state->key_id.bytes, (size_t)OP_ID_SIZE) == 0) {
        add_key(store);
    }
    read_station(store, station);
    struct query *lacking =
        db_query(store->db,
                 READERS " AND box_key NOT IN (SELECT box_key FROM vault_reader WHERE key_id = ?2)",
                 "sb", station, state->key_id.bytes, (size_t)OP_ID_SIZE);
    json_auto_t *all = wrap_for(store->env, lacking, state->secret);
    add_readers(store, &state->key_id, all);
}

bool vault_key_open(struct store *store, const struct op_id *id, const struct member_keys *keys,
                    struct copy_key *out)
{
    struct query *query =
        db_query(store->db, "SELECT wrapped FROM vault_reader WHERE key_id = ?1 AND box_key = ?2",
                 "bb", id->bytes, sizeof id->bytes, keys->box_public, sizeof keys->box_public);
    if (!query_next(query)) {
        return false;
    }
    SCOPED_SECRET_ARENA arena = {};
    struct hub_keys pair = {};
    SCOPED_WIPE(pair);
    char *secret = nullptr;
    size_t wrapped_len = 0, len = 0;
    const unsigned char *wrapped = query_blob(query, 0, &wrapped_len);
    memcpy(pair.box_public, keys->box_public, KEY_SIZE);
    memcpy(pair.box_secret, keys->box_secret, KEY_SIZE);
    bool is_open =
        personal_open(&pair, &arena, wrapped, wrapped_len, &secret, &len) == OK && len == KEY_SIZE;
    query_end(query);
    if (is_open) {
        derive((const unsigned char *)secret, out);
    }
    return is_open;
}

void vault_keys_follow_members(struct store *store)
{
    char station[META_VALUE_MAX];
    read_station(store, station);
    vault_key_store(store);
    db_run(store->db, "DELETE FROM vault_reader WHERE box_key NOT IN (" READERS ")", "s", station);
    if (db_changes(store->db) > 0) {
        erasure_plan_to_empty_log(store);
    }
    db_run(store->db,
           "UPDATE vault_key SET is_old = 1 WHERE EXISTS (" READERS " AND box_key NOT IN"
           " (SELECT r.box_key FROM vault_reader r WHERE r.key_id = vault_key.id))",
           "s", station);
}

/* ---- for a member who is new, or has a new badge ---- */

bool vault_ask_anew(struct store *store, struct op_id *key, struct buf *question)
{
    struct query *query = db_query(store->db,
                                   "SELECT id, for_hub FROM vault_key"
                                   " WHERE is_old = 1 AND for_hub IS NOT NULL ORDER BY id LIMIT 1",
                                   "");
    if (!query_next(query)) {
        return false;
    }
    size_t len = 0;
    const void *bytes = query_blob(query, 0, &len);
    memcpy(key->bytes, bytes, len < OP_ID_SIZE ? len : OP_ID_SIZE);
    bytes = query_blob(query, 1, &len);
    buf_puts(question, "{\"ask\":\"copy\",\"rows\":");
    buf_put_json_hex(question, bytes, len);
    buf_putc(question, '}');
    query_end(query);
    return true;
}

void vault_take_anew(struct store *store, const struct op_id *key, const json_t *answer)
{
    add_readers(store, key, json_object_get(answer, "readers"));
    db_run(store->db, "UPDATE vault_key SET is_old = 0 WHERE id = ?1", "b", key->bytes,
           sizeof key->bytes);
}

bool vault_answer_anew(struct store *store, const struct hub_keys *keys, const char *station,
                       const json_t *question, struct buf *out)
{
    SCOPED_SECRET_ARENA arena = {};
    unsigned char for_hub[FOR_HUB_SIZE];
    char *labelled = nullptr;
    size_t len = 0;
    if (json_object_get(question, "rows") == nullptr) {
        return false;
    }
    buf_puts(out, "{\"readers\":");
    if (keys != nullptr && hex_decode(row_text(question, "rows"), for_hub, sizeof for_hub) &&
        personal_open(keys, &arena, for_hub, sizeof for_hub, &labelled, &len) == OK &&
        memcmp(labelled, label, sizeof label) == 0) {
        json_auto_t *all = wrap_for(store->env, db_query(store->db, READERS, "s", station),
                                    (const unsigned char *)labelled + sizeof label);
        SCOPED_FREE char *text = json_dumps(all, JSON_COMPACT);
        buf_puts(out, text);
    } else {
        buf_puts(out, "null");
    }
    buf_putc(out, '}');
    return true;
}
