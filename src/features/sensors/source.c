#include "features/sensors/source.h"

#include <string.h>

#include "base/scope.h"
#include "base/str.h"
#include "core/crypto/keys.h"
#include "core/staff/administration.h"
#include "core/staff/station_choice.h"
#include "core/store/internal.h"
#include "core/store/records/query.h"
#include "features/requests/jot.h"
#include "lib/db/columns.h"

#define SOURCE_COLUMNS(FIRST, NEXT)                                                                \
    FIRST(SOURCE_COLUMN_NAME, "name")                                                              \
    NEXT(SOURCE_COLUMN_FORMAT, "format")                                                           \
    NEXT(SOURCE_COLUMN_TOKEN, "token")                                                             \
    NEXT(SOURCE_COLUMN_REVOKED_AT, "revoked_at")                                                   \
    NEXT(SOURCE_COLUMN_HASH, "hash")                                                               \
    NEXT(SOURCE_COLUMN_STATION, "station")
enum { COLUMNS_NUMBERED(SOURCE_COLUMNS) };

#define SELECT_SOURCES "SELECT " COLUMNS_SQL(SOURCE_COLUMNS) " FROM sensor_source"

bool sensor_source_is_name(const char *name)
{
    size_t len = strspn(name, "abcdefghijklmnopqrstuvwxyz0123456789-");
    return len > 0 && len < SENSOR_NAME_SIZE && name[len] == '\0';
}

static bool read_next(struct query *query, struct sensor_source *out)
{
    if (!query_next(query)) {
        return false;
    }
    int format = sensor_format_parse(query_text(query, SOURCE_COLUMN_FORMAT));
    *out = (struct sensor_source){.format = format >= 0 ? (enum sensor_format)format : SENSOR_JSON,
                                  .revoked_at = query_int(query, SOURCE_COLUMN_REVOKED_AT)};
    (void)str_copy(out->name, sizeof out->name, query_text(query, SOURCE_COLUMN_NAME));
    (void)str_copy(out->token, sizeof out->token, query_text(query, SOURCE_COLUMN_TOKEN));
    (void)str_copy(out->hash, sizeof out->hash, query_text(query, SOURCE_COLUMN_HASH));
    (void)str_copy(out->station, sizeof out->station, query_text(query, SOURCE_COLUMN_STATION));
    return true;
}

static bool read_one(struct query *query, struct sensor_source *out)
{
    bool is_found = read_next(query, out);
    query_end(query);
    return is_found;
}

bool sensor_source_find(struct store *store, const char *name, struct sensor_source *out)
{
    return read_one(db_query(store->db, SELECT_SOURCES " WHERE name = ?1", "s", name), out);
}

void sensor_source_hash_secret(const struct env *env, const char *secret,
                               char out[SENSOR_HASH_SIZE])
{
    unsigned char hash[HASH_SIZE];
    env->hash(env->ctx, secret, strlen(secret), hash);
    hex_encode(hash, sizeof hash, out);
}

bool sensor_source_find_presented(struct store *store, const char *secret,
                                  struct sensor_source *out)
{
    char hash[SENSOR_HASH_SIZE];
    sensor_source_hash_secret(store->env, secret, hash);
    return read_one(
        db_query(store->db, SELECT_SOURCES " WHERE hash = ?1 AND revoked_at = 0", "s", hash), out);
}

const char *sensor_source_find_station(struct store *store, const struct catalogue *catalogue,
                                       const char *name)
{
    struct sensor_source source;
    char kiosk[KIOSK_ID_SIZE];
    if (catalogue == nullptr || catalogue->stations_len == 0) {
        return "";
    }
    const struct station *station = sensor_source_find(store, name, &source)
                                        ? catalogue_find_station(catalogue, source.station)
                                        : nullptr;
    struct query *query =
        db_query(store->db,
                 "SELECT station FROM sensor_device WHERE source = ?1 AND detached_at = 0"
                 " GROUP BY station ORDER BY count(*) DESC, min(attached_at), station",
                 "s", name);
    while (station == nullptr && query_next(query)) {
        station = catalogue_find_station(catalogue, query_text(query, 0));
    }
    query_end(query);
    for (size_t i = 0; station == nullptr && i < catalogue->stations_len; i++) {
        struct kiosk_row row;
        if (jot_find_kiosk(store, catalogue->stations[i].id, kiosk) &&
            query_kiosk(store, kiosk, &row) && row.is_active) {
            station = &catalogue->stations[i];
        }
    }
    return station != nullptr ? station->id : station_find_oldest(store, catalogue)->id;
}

size_t sensor_source_list(struct store *store, struct arena *arena, struct sensor_source **out)
{
    size_t n = 0, room = (size_t)db_int(store->db, 0, "SELECT count(*) FROM sensor_source", "");
    *out = arena_array(arena, room, sizeof **out);
    struct query *query = db_query(store->db, SELECT_SOURCES " ORDER BY name", "");
    while (n < room && read_next(query, &(*out)[n])) {
        n++;
    }
    query_end(query);
    return n;
}

static void make_secret(const struct env *env, char out[SENSOR_SECRET_SIZE])
{
    unsigned char random[SENSOR_SECRET_SIZE / 2];
    SCOPED_WIPE(random);
    env->random(env->ctx, random, sizeof random);
    hex_encode(random, sizeof random, out);
}

enum status sensor_source_add(struct store *store, struct sensor_source *source,
                              char secret[SENSOR_SECRET_SIZE])
{
    char hash[SENSOR_HASH_SIZE];
    struct buf body = {};
    make_secret(store->env, secret);
    make_secret(store->env, source->token);
    sensor_source_hash_secret(store->env, secret, hash);
    buf_printf(&body, "{\"hash\":\"%s\"", hash);
    put_text(&body, "name", source->name);
    put_text(&body, "format", sensor_format_word(source->format));
    put_text(&body, "token", source->token);
    put_text(&body, "station", source->station);
    return admin_submit(store, nullptr, OP_SENSOR_SOURCE, &body);
}

enum status sensor_source_revoke(struct store *store, const char *name)
{
    struct buf body = {};
    buf_puts(&body, "{\"name\":");
    buf_put_json(&body, name);
    return admin_submit(store, nullptr, OP_SENSOR_REVOKE, &body);
}

/* ---- ops ---- */

static void decide(struct application *a)
{
    struct sensor_source source;
    const char *name = row_text(a->body.json, "name");
    bool is_in_force = sensor_source_find(a->store, name, &source) && source.revoked_at == 0;
    if (a->kind == OP_SENSOR_REVOKE) {
        verdict_set_by_hub(a, is_in_force ? REASON_NONE : REASON_NOT_ALLOWED_NOW);
        return;
    }
    bool is_well_formed = sensor_source_is_name(name) &&
                          sensor_format_parse(row_text(a->body.json, "format")) >= 0 &&
                          strlen(row_text(a->body.json, "token")) == SENSOR_SECRET_SIZE - 1;
    enum reason reason = REASON_NONE;
    if (!is_well_formed) {
        reason = REASON_BAD_BODY;
    } else if (is_in_force) {
        reason = REASON_TAKEN;
    }
    verdict_set_by_hub(a, reason);
}

static void apply_add(struct application *a)
{
    const struct json_t *body = a->body.json;
    db_run(a->store->db, "DELETE FROM sensor_source WHERE name = ?1", "s", row_text(body, "name"));
    db_run(a->store->db,
           "INSERT INTO sensor_source(name, format, hash, token, station, revoked_at)"
           " VALUES(?1, ?2, ?3, ?4, ?5, 0)",
           "sssss", row_text(body, "name"), row_text(body, "format"), row_text(body, "hash"),
           row_text(body, "token"), row_text(body, "station"));
}

static void apply_revoke(struct application *a)
{
    db_run(a->store->db, "UPDATE sensor_source SET revoked_at = ?2 WHERE name = ?1", "si",
           row_text(a->body.json, "name"), a->judged_at);
}

static const struct op_row ops[] = {
    {OP_SENSOR_SOURCE, BY_HUB, "name format hash", decide, apply_add},
    {OP_SENSOR_REVOKE, BY_HUB, "name", decide, apply_revoke},
    {0},
};
static const struct derived_row derived[] = {
    {"sensor_source", "name, format, hash, token, station, revoked_at"},
    {0},
};
const struct mechanism mechanism_sensor_source = {.ops = ops, .derived = derived};
