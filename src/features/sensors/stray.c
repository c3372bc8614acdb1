#include "features/sensors/stray.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/str.h"
#include "core/store/internal.h"
#include "lib/db/columns.h"

#define STRAY_COLUMNS(FIRST, NEXT)                                                                 \
    FIRST(STRAY_COLUMN_ID, "id")                                                                   \
    NEXT(STRAY_COLUMN_SOURCE, "source")                                                            \
    NEXT(STRAY_COLUMN_CODE, "code")                                                                \
    NEXT(STRAY_COLUMN_HEARD_AT, "heard_at")                                                        \
    NEXT(STRAY_COLUMN_ALARM_AT, "alarm_at")
enum { COLUMNS_NUMBERED(STRAY_COLUMNS) };

#define SELECT_STRAYS "SELECT " COLUMNS_SQL(STRAY_COLUMNS) " FROM sensor_stray"

void sensor_stray_make_id(struct store *store, const char *source, const char *code,
                          char out[SENSOR_ID_SIZE])
{
    char text[SENSOR_NAME_SIZE + SENSOR_CODE_SIZE];
    unsigned char hash[HASH_SIZE];
    snprintf(text, sizeof text, "%s/%s", source, code);
    store->env->hash(store->env->ctx, text, strlen(text), hash);
    hex_encode(hash, OP_ID_SIZE, out);
}

static bool read_next(struct query *query, struct sensor_stray *out)
{
    if (!query_next(query)) {
        return false;
    }
    *out = (struct sensor_stray){.heard_at = query_int(query, STRAY_COLUMN_HEARD_AT),
                                 .alarm_at = query_int(query, STRAY_COLUMN_ALARM_AT)};
    (void)str_copy(out->id, sizeof out->id, query_text(query, STRAY_COLUMN_ID));
    (void)str_copy(out->source, sizeof out->source, query_text(query, STRAY_COLUMN_SOURCE));
    (void)str_copy(out->code, sizeof out->code, query_text(query, STRAY_COLUMN_CODE));
    return true;
}

bool sensor_stray_find(struct store *store, const char *id, struct sensor_stray *out)
{
    struct query *query = db_query(store->db, SELECT_STRAYS " WHERE id = ?1", "s", id);
    bool is_found = read_next(query, out);
    query_end(query);
    return is_found;
}

static int compare_strays(const void *left, const void *right)
{
    const struct sensor_stray *a = left, *b = right;
    if (a->alarm_at != b->alarm_at) {
        return a->alarm_at > b->alarm_at ? -1 : 1;
    }
    if (a->heard_at != b->heard_at) {
        return a->heard_at > b->heard_at ? -1 : 1;
    }
    return strcmp(a->id, b->id);
}

size_t sensor_stray_list(struct store *store, const struct catalogue *catalogue,
                         const char *station, struct arena *arena, struct sensor_stray **out)
{
    struct sensor_source *sources = nullptr;
    size_t n = 0, room = (size_t)db_int(store->db, 0, "SELECT count(*) FROM sensor_stray", "");
    size_t sources_len = room > 0 ? sensor_source_list(store, arena, &sources) : 0;
    *out = arena_array(arena, room, sizeof **out);
    for (size_t i = 0; i < sources_len; i++) {
        if (!str_equal(sensor_source_find_station(store, catalogue, sources[i].name), station)) {
            continue;
        }
        struct query *query =
            db_query(store->db, SELECT_STRAYS " WHERE source = ?1", "s", sources[i].name);
        while (n < room && read_next(query, &(*out)[n])) {
            n++;
        }
        query_end(query);
    }
    if (n > 1) {
        qsort(*out, n, sizeof **out, compare_strays);
    }
    return n;
}

static void plan_expiry(struct store *store)
{
    instant oldest =
        db_int(store->db, 0, "SELECT coalesce(min(heard_at), 0) FROM sensor_stray", "");
    if (oldest != 0) {
        due_set(store, SENSOR_STRAY_DUE, "", oldest + SENSOR_STRAY_KEPT_S);
    }
}

void sensor_stray_note(struct store *store, const char *source, const char *code, bool is_alarm,
                       instant now)
{
    struct sensor_stray old;
    char id[SENSOR_ID_SIZE];
    sensor_stray_make_id(store, source, code, id);
    bool had_alarm = sensor_stray_find(store, id, &old) && old.alarm_at > now - SENSOR_STRAY_KEPT_S;
    instant earlier_alarm_at = had_alarm ? old.alarm_at : 0;
    db_run(store->db, "DELETE FROM sensor_stray WHERE id = ?1", "s", id);
    db_run(store->db,
           "INSERT INTO sensor_stray(id, source, code, heard_at, alarm_at)"
           " VALUES(?1, ?2, ?3, ?4, ?5)",
           "sssii", id, source, code, now, is_alarm ? now : earlier_alarm_at);
    db_run(store->db,
           "DELETE FROM sensor_stray WHERE source = ?1 AND id NOT IN (SELECT id FROM sensor_stray"
           " WHERE source = ?1 ORDER BY alarm_at DESC, heard_at DESC, id LIMIT ?2)",
           "si", source, (int64_t)SENSOR_STRAYS_MAX);
    plan_expiry(store);
}

void sensor_stray_remove(struct store *store, const char *source, const char *code)
{
    db_run(store->db, "DELETE FROM sensor_stray WHERE source = ?1 AND code = ?2", "ss", source,
           code);
}

void sensor_stray_expire(struct store *store, const struct due_row *due, instant now)
{
    db_run(store->db, "DELETE FROM due WHERE kind = ?1 AND key = ?2", "ss", due->kind, due->key);
    db_run(store->db, "DELETE FROM sensor_stray WHERE heard_at <= ?1", "i",
           now - SENSOR_STRAY_KEPT_S);
    plan_expiry(store);
}
