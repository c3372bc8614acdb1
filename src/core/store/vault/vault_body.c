/* Encrypts the body of an op about a household for the hub, so that a kiosk never stores or sends
 * it in clear. */
#include <stdlib.h>
#include <string.h>

#include <jansson.h>

#include "base/scope.h"
#include "base/str.h"
#include "core/store/internal.h"
#include "core/store/vault_private.h"

#define BOXED_BEGIN "{\"boxed\":"

/* The ciphertext holds the op's id and its body, padded with zeros to a multiple of this size. */
constexpr int STEP = 512;

bool vault_has_kind(const struct store *store, const char *kind)
{
    for (const struct mechanism *const *one = store->mechanisms; *one != nullptr; one++) {
        const enum op_kind *op = (*one)->vault != nullptr ? (*one)->vault->ops : nullptr;
        for (; op != nullptr && *op != OP_KIND_COUNT; op++) {
            if (str_equal(op_kind_word(*op), kind)) {
                return true;
            }
        }
    }
    return false;
}

bool vault_is_boxed(const char *body)
{
    return str_starts(body, BOXED_BEGIN);
}

bool vault_box(struct store *store, const struct op *op, struct buf *out)
{
    unsigned char hub[KEY_SIZE];
    if (is_hub(store) || !vault_has_kind(store, op->kind) || vault_is_boxed(op->body) ||
        !vault_find_hub_key(store, hub)) {
        return false;
    }
    size_t body_len = strlen(op->body), len = (OP_ID_SIZE + body_len) / STEP * STEP + STEP;
    if (2 * (len + STEP) > OP_BODY_MAX) {
        /* The hub would refuse an op body this large once it is encrypted. No staff page makes such
         * a body. */
        return false;
    }
    SCOPED_FREE unsigned char *plain = xalloc(2 * len + SEAL_OVERHEAD);
    memcpy(plain, op->id.bytes, OP_ID_SIZE);
    memcpy(plain + OP_ID_SIZE, op->body, body_len);
    personal_seal(store->env, hub, plain, len, plain + len);
    buf_puts(out, BOXED_BEGIN);
    buf_put_json_hex(out, plain + len, len + SEAL_OVERHEAD);
    buf_putc(out, '}');
    keys_wipe(plain, len);
    return true;
}

const char *vault_unbox(const struct hub_keys *keys, const struct op *op, struct arena *arena)
{
    if (keys == nullptr || !vault_is_boxed(op->body)) {
        return nullptr;
    }
    json_t *json = json_loads(op->body, 0, nullptr);
    size_t box_len = strlen(row_text(json, "boxed")) / 2, len = 0;
    unsigned char *box = arena_alloc(arena, box_len + 1);
    char *plain = nullptr;
    bool is_open = hex_decode(row_text(json, "boxed"), box, box_len) &&
                   personal_open(keys, arena, box, box_len, &plain, &len) == OK &&
                   len > OP_ID_SIZE && plain[len - 1] == '\0' &&
                   memcmp(plain, op->id.bytes, OP_ID_SIZE) == 0;
    json_decref(json);
    json = is_open ? json_loads(plain + OP_ID_SIZE, 0, nullptr) : nullptr;
    is_open = json_is_object(json);
    json_decref(json);
    return is_open ? plain + OP_ID_SIZE : nullptr;
}

int64_t vault_box_stored(struct store *store, struct db *db)
{
    int64_t n = 0;
    struct query *query = db_query(db, "SELECT n, id, kind, body FROM op ORDER BY n", "");
    while (query_next(query)) {
        SCOPED_BUF boxed = {};
        struct op op = {.body = query_text(query, 3)};
        size_t len = 0;
        const void *id = query_blob(query, 1, &len);
        memcpy(op.id.bytes, id, len < OP_ID_SIZE ? len : OP_ID_SIZE);
        if (str_copy(op.kind, sizeof op.kind, query_text(query, 2)) &&
            vault_box(store, &op, &boxed)) {
            db_run(db, "UPDATE op SET body = ?2 WHERE n = ?1", "is", query_int(query, 0),
                   boxed.data);
            n++;
        }
    }
    return n;
}
