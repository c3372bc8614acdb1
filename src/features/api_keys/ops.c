/* The ops that add and revoke the keys of other systems. */
#include "core/store/internal.h"
#include "features/api_keys/api_key.h"

static bool is_well_formed(const struct json_t *body)
{
    struct api_key key;
    char hash[2 * HASH_SIZE + 1];
    return take_text(body, "id", key.id, sizeof key.id) &&
           take_text(body, "hash", hash, sizeof hash) &&
           take_text(body, "name", key.name, sizeof key.name) && key.name[0] != '\0' &&
           take_text(body, "stations", key.stations, sizeof key.stations) &&
           take_text(body, "reader", key.reader, sizeof key.reader) &&
           take_text(body, "rights", key.rights, sizeof key.rights);
}

static void decide_add(struct application *a)
{
    struct api_key other;
    enum reason reason = REASON_NONE;
    if (!is_well_formed(a->body.json)) {
        reason = REASON_BAD_BODY;
    } else if (api_key_find(a->store, row_text(a->body.json, "id"), &other)) {
        reason = REASON_TAKEN;
    }
    verdict_set_by_hub(a, reason);
}

static void apply_add(struct application *a)
{
    const struct json_t *body = a->body.json;
    db_run(a->store->db,
           "INSERT INTO api_key(id, hash, name, stations, rights, added_at, revoked_at, reader)"
           " VALUES(?1, ?2, ?3, ?4, ?5, ?6, 0, ?7)",
           "sssssis", row_text(body, "id"), row_text(body, "hash"), row_text(body, "name"),
           row_text(body, "stations"), row_text(body, "rights"), a->judged_at,
           row_text(body, "reader"));
}

static void decide_revoke(struct application *a)
{
    struct api_key key;
    bool is_in_force =
        api_key_find(a->store, row_text(a->body.json, "id"), &key) && key.revoked_at == 0;
    verdict_set_by_hub(a, is_in_force ? REASON_NONE : REASON_NOT_ALLOWED_NOW);
}

static void apply_revoke(struct application *a)
{
    db_run(a->store->db, "UPDATE api_key SET revoked_at = ?2 WHERE id = ?1", "si",
           row_text(a->body.json, "id"), a->judged_at);
}

static const struct op_row ops[] = {
    {OP_API_KEY_ADD, BY_HUB, "id name rights hash", decide_add, apply_add},
    {OP_API_KEY_REVOKE, BY_HUB, "id", decide_revoke, apply_revoke},
    {0},
};
static const struct derived_row derived[] = {
    {"api_key", "id, hash, name, stations, rights, added_at, revoked_at, reader"},
    {0},
};
const struct mechanism mechanism_api_keys = {.ops = ops, .derived = derived};
