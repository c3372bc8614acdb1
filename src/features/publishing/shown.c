/* Each terminal's word that it shows what was published: not that it has it, which it may have for
 * the length of a visit before anybody sees it. The station where it was made hears of it. */
#include <stdio.h>
#include <string.h>

#include "base/str.h"
#include "core/content/diff/copy.h"
#include "features/publishing/publication_row.h"

/* Publications of the kiosk ?1 that the revision ?2 has, and that it has not answered. */
#define UNANSWERED                                                                                 \
    "FROM publication p JOIN kiosk k ON k.station = p.station WHERE k.id = ?1"                     \
    " AND p.revision BETWEEN 1 AND ?2 AND NOT EXISTS (SELECT 1 FROM shown s"                       \
    "  WHERE s.op = p.op AND s.kiosk = k.id AND s.revision >= p.revision)"

enum status publication_answer(struct store *store, int64_t revision)
{
    char kiosk[META_VALUE_MAX], body[48];
    struct verdict verdict;
    struct apply_context context = {.arrived_at = store->env->wall(store->env->ctx)};
    if (!store_meta_get(store, "kiosk", kiosk, sizeof kiosk) ||
        db_int(store->db, 0, "SELECT 1 " UNANSWERED, "si", kiosk, revision) == 0) {
        return OK;
    }
    (void)snprintf(body, sizeof body, "{\"number\":%lld}", (long long)revision);
    return store_submit(store, OP_SHOWN, body, NULL, &context, NULL, &verdict);
}

static void judge(struct application *a)
{
    verdict_set(a, VERDICT_ACCEPTED, REASON_NONE);
}

static void note(struct store *store, const char *id, const char *kiosk, int64_t revision,
                 instant at)
{
    db_run(
        store->db,
        "INSERT INTO shown(op, kiosk, revision, at) VALUES(?1, ?2, ?3, ?4) ON CONFLICT(op, kiosk)"
        " DO UPDATE SET revision = excluded.revision, at = excluded.at"
        " WHERE excluded.revision >= shown.revision",
        "ssii", id, kiosk, revision, at);
}

static void effect(struct application *a)
{
    json_t *ids = json_array();
    struct query *query = db_query(a->store->db, "SELECT p.op " UNANSWERED " ORDER BY p.at, p.op",
                                   "si", a->op->kiosk, a->body.number);
    while (query_next(query)) {
        json_array_append_new(ids, json_string(query_text(query, 0)));
    }
    for (size_t i = 0; i < json_array_size(ids); i++) {
        char key[PUBLICATION_ID_SIZE + KIOSK_ID_SIZE];
        const char *id = json_string_value(json_array_get(ids, i));
        note(a->store, id, a->op->kiosk, a->body.number, a->judged_at);
        (void)snprintf(key, sizeof key, "%s/%s", id, a->op->kiosk);
        feed_mark(a->store, "shown", key);
    }
    json_decref(ids);
}

/* ---- who has answered ---- */

struct terminals {
    struct arena *arena;
    struct publication_terminal *all;
    size_t n, room;
};

static void add_station(struct store *store, const struct publication *origin, const json_t *other,
                        struct terminals *out)
{
    const char *station = json_string_value(json_array_get(other, 0));
    const char *state = json_string_value(json_array_get(other, 1));
    if (station == NULL || state == NULL || out->n == out->room) {
        return;
    }
    struct publication_terminal one = {.kiosk = "",
                                       .station = arena_strdup(out->arena, station),
                                       .left_out =
                                           (int)json_integer_value(json_array_get(other, 2))};
    if (str_equal(state, publication_state_word(PUBLICATION_UNFIT))) {
        out->all[out->n++] = one;
        return;
    }
    struct query *query =
        db_query(store->db,
                 "SELECT k.id, s.at, k.last_contact FROM kiosk k LEFT JOIN shown s"
                 " ON s.kiosk = k.id AND s.op = ?1 AND s.revision >= ?3"
                 " WHERE k.station = ?2 AND k.state = 'active' ORDER BY k.number",
                 "ssi", origin->id, station, origin->revision);
    while (out->n < out->room && query_next(query)) {
        one.kiosk = arena_strdup(out->arena, query_text(query, 0));
        kiosk_name_read(store, one.kiosk, one.given_name);
        one.shown_at = query_int(query, 1);
        one.heard_at = query_int(query, 2);
        out->all[out->n++] = one;
    }
    query_end(query);
}

/* Returns [[STATION, STATE, LEFT_OUT]…] for the publication's stations besides its origin, or NULL
 * if the store does not have the origin's row. The caller owns the result. */
static json_t *read_others(struct store *store, const char *id)
{
    struct query *query = db_query(
        store->db, "SELECT others FROM publication WHERE op = ?1 AND station = origin", "s", id);
    json_t *stations = query_next(query) ? json_loads(query_text(query, 0), 0, NULL) : NULL;
    query_end(query);
    return stations;
}

json_t *publication_list_other_stations(struct store *store, const char *id)
{
    json_t *others = read_others(store, id), *stations = json_array();
    for (size_t i = 0; i < json_array_size(others); i++) {
        const json_t *one = json_array_get(others, i);
        const char *state = json_string_value(json_array_get(one, 1));
        if (state != NULL && (str_equal(state, publication_state_word(PUBLICATION_IN_FORCE)) ||
                              str_equal(state, publication_state_word(PUBLICATION_PLANNED)))) {
            json_array_append(stations, json_array_get(one, 0));
        }
    }
    json_decref(others);
    return stations;
}

size_t publication_terminals(struct store *store, const struct publication *origin,
                             struct arena *arena, const struct publication_terminal **out)
{
    struct terminals terminals = {.arena = arena};
    json_t *stations = read_others(store, origin->id);
    if (stations != NULL) {
        json_array_insert_new(stations, 0,
                              json_pack("[s, s, i]", origin->station,
                                        publication_state_word(origin->state), origin->left_out));
        terminals.room = json_array_size(stations) +
                         (size_t)db_int(store->db, 0, "SELECT count(*) FROM kiosk", "");
        terminals.all = arena_array(arena, terminals.room, sizeof *terminals.all);
        for (size_t i = 0; i < json_array_size(stations); i++) {
            add_station(store, origin, json_array_get(stations, i), &terminals);
        }
    }
    json_decref(stations);
    *out = terminals.all;
    return terminals.n;
}

/* ---- replication, under PUBLICATION/KIOSK ---- */

#define IS_KEY "s.op = substr(?1, 1, 32) AND s.kiosk = substr(?1, 34)"

static void put_row(struct store *store, const char *key)
{
    char body[80], scope[CONTENT_ID_SIZE];
    struct query *query = db_query(store->db,
                                   "SELECT s.revision, s.at, p.origin FROM shown s"
                                   " JOIN publication p ON p.op = s.op WHERE " IS_KEY,
                                   "s", key);
    if (query_next(query)) {
        (void)snprintf(body, sizeof body, "{\"revision\":%lld,\"at\":%lld}",
                       (long long)query_int(query, 0), (long long)query_int(query, 1));
        (void)snprintf(scope, sizeof scope, "station:%s", query_text(query, 2));
        query_end(query);
        feed_put(store, "shown", key, scope, body);
    }
}

static void merge_row(struct store *store, const char *key, const char *text, const json_t *body)
{
    char id[PUBLICATION_ID_SIZE];
    (void)text;
    if (body != NULL && strlen(key) > PUBLICATION_ID_SIZE) {
        (void)snprintf(id, sizeof id, "%.*s", PUBLICATION_ID_SIZE - 1, key);
        note(store, id, key + PUBLICATION_ID_SIZE, row_int(body, "revision"), row_int(body, "at"));
    }
}

static bool is_over(struct store *store, const char *key, instant before)
{
    return db_int(
               store->db, 0,
               "SELECT 1 FROM shown s WHERE " IS_KEY " AND s.at < ?2 AND NOT EXISTS (SELECT 1"
               " FROM publication p WHERE p.op = s.op AND p.state = 'in_force' AND p.ends_at <> 0)",
               "si", key, before) != 0;
}

static const struct op_row ops[] = {{OP_SHOWN, BY_KIOSK, "number", judge, effect}, {0}};
static const struct replica_row rows[] = {
    {"shown", PHASE_LAST, put_row, merge_row, NULL, is_over, NULL},
    {0},
};
static const struct derived_row derived[] = {{"shown", "op, kiosk, revision, at"}, {0}};
const struct mechanism mechanism_shown = {.ops = ops, .rows = rows, .derived = derived};
