#include "service/staff_api/copy.h"

#include <stdlib.h>
#include <string.h>

#include <jansson.h>

#include "base/str.h"
#include "core/crypto/letter.h"
#include "core/crypto/personal.h"
#include "core/domain/request_sql.h"
#include "core/staff/complaint.h"
#include "core/staff/member.h"
#include "core/store/body.h"
#include "core/store/vault.h"
#include "lib/db/db.h"
#include "service/staff_api/desk.h"

/* Whether there is any request of this kind that the member could read. */
static bool may_ever(const struct member *member, bool is_confidential)
{
    const struct right_matter own = {.is_own = true,
                                     .is_of_own_grid = true,
                                     .is_of_station = true,
                                     .is_confidential = is_confidential};
    return member->is_active && member_may(member->role, RIGHT_OPEN_REQUEST, &own);
}

/* Those of the station who may ever need it; returns how many. The caller frees *out. */
static size_t find_readers(struct store *store, const char *station, const struct op_id *op,
                           struct member **out)
{
    size_t room = member_list(store, station, NULL, 0) + 1;
    struct member *members = xalloc(room * sizeof *members);
    size_t all = member_list(store, station, members, room), n = 0;
    bool is_confidential = member_op_is_confidential(store, op);
    char ticket[TICKET_SIZE] = "";
    struct query *row = db_query(store_db(store), "SELECT ticket FROM op WHERE id = ?1", "b",
                                 op->bytes, sizeof op->bytes);
    (void)str_copy(ticket, sizeof ticket, query_next(row) ? query_text(row, 0) : "");
    query_end(row);
    for (size_t i = 0; i < all && i < room; i++) {
        if (may_ever(&members[i], is_confidential) && !complaint_bars(store, &members[i], ticket)) {
            members[n++] = members[i];
        }
    }
    *out = members;
    return n;
}

/* Appends an object: the key, sealed to each of them. */
static void put_keys(const struct env *env, const struct member *members, size_t n,
                     const unsigned char key[KEY_SIZE], struct buf *out)
{
    unsigned char sealed[KEY_SIZE + SEAL_OVERHEAD];
    buf_putc(out, '{');
    for (size_t i = 0; i < n; i++) {
        personal_seal(env, members[i].box_public, key, KEY_SIZE, sealed);
        buf_puts(out, i > 0 ? "," : "");
        buf_put_json(out, members[i].id);
        buf_putc(out, ':');
        buf_put_json_hex(out, sealed, sizeof sealed);
    }
    buf_putc(out, '}');
}

void copy_keep(struct store *store, const struct env *env, const struct op_id *op,
               const char *personal, size_t len)
{
    char station[META_VALUE_MAX] = "", hex[META_VALUE_MAX];
    struct buf keys = {0};
    struct member *members;
    unsigned char key[KEY_SIZE], hub[KEY_SIZE], for_hub[KEY_SIZE + SEAL_OVERHEAD];
    (void)store_meta_get(store, "station", station, sizeof station);
    size_t n = find_readers(store, station, op, &members);
    if (n > 0) {
        unsigned char *box = xalloc(len + LETTER_OVERHEAD);
        letter_seal(env, personal, len, key, box);
        put_keys(env, members, n, key, &keys);
        bool has_hub = store_setting_get(store, "box_key", hex, sizeof hex) &&
                       hex_decode(hex, hub, sizeof hub) && box_key_is_usable(hub);
        if (has_hub) {
            personal_seal(env, hub, key, sizeof key, for_hub);
        }
        db_run(store_db(store),
               "INSERT INTO desk_copy(op, box, keys, for_hub) SELECT n, ?2, ?3, ?4 FROM op"
               " WHERE id = ?1 ON CONFLICT DO NOTHING",
               "bbsb", op->bytes, sizeof op->bytes, box, len + LETTER_OVERHEAD, keys.data,
               has_hub ? for_hub : NULL, sizeof for_hub);
        keys_wipe(key, sizeof key);
        free(box);
    }
    buf_fini(&keys);
    free(members);
}

/* ---- for who has a new badge, or is new ---- */

bool copy_ask_anew(struct store *store, struct op_id *op, struct buf *question)
{
    struct query *query =
        db_query(store_db(store),
                 "SELECT o.id, c.for_hub FROM desk_copy c JOIN op o ON o.n = c.op"
                 " WHERE c.is_old = 1 AND c.for_hub IS NOT NULL ORDER BY c.op LIMIT 1",
                 "");
    if (!query_next(query)) {
        return vault_ask_anew(store, op, question);
    }
    size_t len = 0, key_len = 0;
    const void *id = query_blob(query, 0, &len);
    memcpy(op->bytes, id, len < OP_ID_SIZE ? len : OP_ID_SIZE);
    const void *key = query_blob(query, 1, &key_len);
    buf_puts(question, "{\"ask\":\"copy\",\"op\":");
    buf_put_json_hex(question, op->bytes, sizeof op->bytes);
    buf_puts(question, ",\"key\":");
    buf_put_json_hex(question, key, key_len);
    buf_putc(question, '}');
    query_end(query);
    return true;
}

enum status copy_take_anew(struct store *store, const struct op_id *op, const json_t *answer)
{
    const json_t *keys = json_object_get(answer, "keys");
    enum status status = store_begin(store);
    if (status != OK) {
        return status;
    }
    char *text = json_is_object(keys) ? json_dumps(keys, JSON_COMPACT) : NULL;
    db_run(store_db(store),
           "UPDATE desk_copy SET is_old = 0, keys = coalesce(?2, keys)"
           " WHERE op = (SELECT n FROM op WHERE id = ?1)",
           "bs", op->bytes, sizeof op->bytes, text);
    free(text);
    vault_take_anew(store, op, answer);
    return store_commit(store);
}

/* Whether this kiosk took the request, and it is open. */
static bool is_open_there(struct store *store, const char *kiosk, const struct op_id *op)
{
    return db_int(store_db(store), 0,
                  "SELECT 1 FROM request r JOIN op o ON o.n = r.op WHERE o.id = ?1"
                  " AND r.kiosk = ?2 AND " REQUEST_IS_AWAITED,
                  "bs", op->bytes, sizeof op->bytes, kiosk) != 0;
}

void copy_answer_anew(const struct desk *desk, const char *kiosk, const char *station,
                      const json_t *question, struct buf *out)
{
    struct arena arena = {0};
    struct op_id op;
    unsigned char sealed[KEY_SIZE + SEAL_OVERHEAD];
    char *key = NULL;
    size_t len = 0;
    if (vault_answer_anew(desk->store, desk->keys, station, question, out)) {
        return;
    }
    buf_puts(out, "{\"keys\":");
    if (desk->keys != NULL && hex_decode(row_text(question, "op"), op.bytes, sizeof op.bytes) &&
        hex_decode(row_text(question, "key"), sealed, sizeof sealed) &&
        is_open_there(desk->store, kiosk, &op) &&
        personal_open(desk->keys, &arena, sealed, sizeof sealed, &key, &len) == OK &&
        len == KEY_SIZE) {
        struct member *members;
        size_t n = find_readers(desk->store, station, &op, &members);
        put_keys(desk->env, members, n, (const unsigned char *)key, out);
        free(members);
    } else {
        buf_puts(out, "null");
    }
    buf_putc(out, '}');
    arena_wipe(&arena);
    arena_fini(&arena);
}

/* ---- reading ---- */

bool copy_put(struct store *store, const char *ticket, const char *member, struct buf *out)
{
    struct query *query =
        db_query(store_db(store),
                 "SELECT c.box, c.keys FROM ticket t JOIN desk_copy c ON c.op = t.op"
                 " WHERE t.number = ?1",
                 "s", ticket);
    if (!query_next(query)) {
        return false;
    }
    size_t len = 0;
    const void *box = query_blob(query, 0, &len);
    json_t *keys = json_loads(query_text(query, 1), 0, NULL);
    const char *key = json_string_value(json_object_get(keys, member));
    if (key != NULL) {
        buf_puts(out, ",\"box\":");
        buf_put_json_hex(out, box, len);
        buf_puts(out, ",\"key\":");
        buf_put_json(out, key);
    }
    query_end(query);
    json_decref(keys);
    return key != NULL;
}

const char *copy_open(const struct member_keys *keys, const char *box, const char *key,
                      struct arena *arena, size_t *len)
{
    unsigned char sealed[KEY_SIZE + SEAL_OVERHEAD];
    size_t box_len = strlen(box) / 2, key_len = 0;
    unsigned char *bytes = arena_alloc(arena, box_len + 1);
    char *opened = NULL;
    struct hub_keys pair = {0};
    memcpy(pair.box_public, keys->box_public, KEY_SIZE);
    memcpy(pair.box_secret, keys->box_secret, KEY_SIZE);
    const char *plain = NULL;
    if (hex_decode(key, sealed, sizeof sealed) && hex_decode(box, bytes, box_len) &&
        personal_open(&pair, arena, sealed, sizeof sealed, &opened, &key_len) == OK &&
        key_len == KEY_SIZE) {
        plain = letter_open((const unsigned char *)opened, bytes, box_len, arena, len);
    }
    keys_wipe(&pair, sizeof pair);
    return plain;
}
