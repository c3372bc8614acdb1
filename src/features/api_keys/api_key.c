#include "features/api_keys/api_key.h"

#include <stdio.h>
#include <string.h>

#include "base/hash.h"
#include "base/scope.h"
#include "base/str.h"
#include "core/crypto/keys.h"
#include "core/domain/request_sql.h"
#include "core/staff/administration.h"
#include "core/store/internal.h"
#include "lib/db/columns.h"

#define READER_SOURCE "api."

enum {
    ID_BYTES = (API_KEY_ID_SIZE - 1) / 2,
    SECRET_BYTES = 32,
    HASH_TEXT_SIZE = 2 * HASH_SIZE + 1
};

/* ---- rights ---- */

const char *api_right_word(enum api_right right)
{
#define API_RIGHT_WORD(name, word) word,
    static const char *const words[] = {API_RIGHT_LIST(API_RIGHT_WORD)};
#undef API_RIGHT_WORD
    return words[right];
}

int api_right_parse(const char *word)
{
    for (int i = 0; i < API_RIGHT_COUNT; i++) {
        if (str_equal(api_right_word((enum api_right)i), word)) {
            return i;
        }
    }
    return -1;
}

static bool has_word(const char *words, const char *word)
{
    size_t len = strlen(word);
    for (const char *at = words; *at != '\0'; at += strspn(at, " ")) {
        size_t word_len = strcspn(at, " ");
        if (word_len == len && memcmp(at, word, len) == 0) {
            return true;
        }
        at += word_len;
    }
    return false;
}

bool api_key_has_right(const struct api_key *key, enum api_right right)
{
    return has_word(key->rights, api_right_word(right));
}

bool api_key_has_station(const struct api_key *key, const char *station)
{
    return key->stations[0] == '\0' || has_word(key->stations, station);
}

/* ---- reading ---- */

#define KEY_COLUMNS(FIRST, NEXT)                                                                   \
    FIRST(KEY_COLUMN_ID, "id")                                                                     \
    NEXT(KEY_COLUMN_NAME, "name")                                                                  \
    NEXT(KEY_COLUMN_STATIONS, "stations")                                                          \
    NEXT(KEY_COLUMN_RIGHTS, "rights")                                                              \
    NEXT(KEY_COLUMN_ADDED_AT, "added_at")                                                          \
    NEXT(KEY_COLUMN_REVOKED_AT, "revoked_at")                                                      \
    NEXT(KEY_COLUMN_READER, "reader")
enum { COLUMNS_NUMBERED(KEY_COLUMNS) };

#define SELECT_KEYS "SELECT " COLUMNS_SQL(KEY_COLUMNS) " FROM api_key"

static bool read_next(struct query *query, struct api_key *out)
{
    if (!query_next(query)) {
        return false;
    }
    *out = (struct api_key){.added_at = query_int(query, KEY_COLUMN_ADDED_AT),
                            .revoked_at = query_int(query, KEY_COLUMN_REVOKED_AT)};
    (void)str_copy(out->id, sizeof out->id, query_text(query, KEY_COLUMN_ID));
    (void)str_copy(out->name, sizeof out->name, query_text(query, KEY_COLUMN_NAME));
    (void)str_copy(out->stations, sizeof out->stations, query_text(query, KEY_COLUMN_STATIONS));
    (void)str_copy(out->rights, sizeof out->rights, query_text(query, KEY_COLUMN_RIGHTS));
    (void)snprintf(out->actor, sizeof out->actor, "%s (API)", out->name);
    (void)str_copy(out->reader, sizeof out->reader, query_text(query, KEY_COLUMN_READER));
    if (out->reader[0] == '\0') {
        (void)snprintf(out->reader, sizeof out->reader, READER_SOURCE "%016" PRIx64,
                       hash_text(HASH_BEGIN, out->name));
    }
    return true;
}

static bool read_one(struct query *query, struct api_key *out)
{
    bool is_found = read_next(query, out);
    query_end(query);
    return is_found;
}

bool api_key_find(struct store *store, const char *id, struct api_key *out)
{
    return read_one(db_query(store->db, SELECT_KEYS " WHERE id = ?1", "s", id), out);
}

/* Hashes an API key for storage. A key is random and long, so an unsalted hash protects it, and the
 * time taken to compare two hashes reveals nothing about the key. */
static void hash_key(const struct env *env, const char *text, char out[HASH_TEXT_SIZE])
{
    unsigned char hash[HASH_SIZE];
    env->hash(env->ctx, text, strlen(text), hash);
    hex_encode(hash, sizeof hash, out);
}

bool api_key_find_presented(struct store *store, const char *text, struct api_key *out)
{
    char id[API_KEY_ID_SIZE] = "", hash[HASH_TEXT_SIZE];
    if (strlen(text) != API_KEY_TEXT_SIZE - 1) {
        return false;
    }
    memcpy(id, text + strlen(API_KEY_PREFIX), sizeof id - 1);
    hash_key(store->env, text, hash);
    return read_one(db_query(store->db, SELECT_KEYS " WHERE id = ?1 AND hash = ?2", "ss", id, hash),
                    out);
}

size_t api_key_list(struct store *store, struct arena *arena, struct api_key **out)
{
    size_t n = 0, room = (size_t)db_int(store->db, 0, "SELECT count(*) FROM api_key", "");
    *out = arena_array(arena, room, sizeof **out);
    struct query *query = db_query(store->db, SELECT_KEYS " ORDER BY name, added_at, id", "");
    while (n < room && read_next(query, &(*out)[n])) {
        n++;
    }
    query_end(query);
    return n;
}

size_t api_key_list_handlers(struct store *store, const char *station, struct arena *arena,
                             const char ***out)
{
    struct api_key *keys = nullptr;
    size_t n = 0, keys_len = api_key_list(store, arena, &keys);
    const char **actors = (const char **)arena_array(arena, keys_len, sizeof *actors);
    for (size_t i = 0; i < keys_len; i++) {
        if (keys[i].revoked_at == 0 && api_key_has_right(&keys[i], API_RIGHT_MOVE) &&
            api_key_has_station(&keys[i], station) &&
            (n == 0 || !str_equal(actors[n - 1], keys[i].actor))) {
            actors[n++] = keys[i].actor;
        }
    }
    *out = actors;
    return n;
}

bool api_key_is_reader_of(struct store *store, const char *reader, const char *actor)
{
    struct api_key key;
    bool is_found = false;
    struct query *query = db_query(store->db, SELECT_KEYS, "");
    while (!is_found && read_next(query, &key)) {
        is_found = str_equal(key.reader, reader) && str_equal(key.actor, actor);
    }
    query_end(query);
    return is_found;
}

int64_t api_key_count_open(struct store *store, const struct api_key *key)
{
    return db_int(store->db, 0, "SELECT count(*) FROM request r WHERE " REQUEST_IS_WITH("?1"), "s",
                  key->actor);
}

/* ---- changes by the operator ---- */

static void make_text(const struct env *env, char id[API_KEY_ID_SIZE], char text[API_KEY_TEXT_SIZE])
{
    unsigned char random[ID_BYTES + SECRET_BYTES];
    SCOPED_WIPE(random);
    env->random(env->ctx, random, sizeof random);
    hex_encode(random, ID_BYTES, id);
    int len = snprintf(text, API_KEY_TEXT_SIZE, API_KEY_PREFIX "%s_", id);
    hex_encode(random + ID_BYTES, SECRET_BYTES, text + len);
}

enum status api_key_add(struct store *store, struct api_key *key, char text[API_KEY_TEXT_SIZE])
{
    char id[API_KEY_ID_SIZE], hash[HASH_TEXT_SIZE];
    struct buf body = {};
    struct api_key sibling;
    make_text(store->env, id, text);
    if (!read_one(db_query(store->db,
                           SELECT_KEYS " WHERE name = ?1 AND revoked_at = 0 ORDER BY id LIMIT 1",
                           "s", key->name),
                  &sibling)) {
        (void)snprintf(sibling.reader, sizeof sibling.reader, READER_SOURCE "%s", id);
    }
    hash_key(store->env, text, hash);
    buf_printf(&body, "{\"id\":\"%s\",\"hash\":\"%s\"", id, hash);
    put_text(&body, "name", key->name);
    put_text(&body, "stations", key->stations);
    put_text(&body, "rights", key->rights);
    put_text(&body, "reader", sibling.reader);
    enum status status = admin_submit(store, nullptr, OP_API_KEY_ADD, &body);
    return status == OK && !api_key_find(store, id, key) ? ERR_DB : status;
}

enum status api_key_revoke(struct store *store, const char *id)
{
    struct buf body = {};
    buf_puts(&body, "{\"id\":");
    buf_put_json(&body, id);
    return admin_submit(store, nullptr, OP_API_KEY_REVOKE, &body);
}
