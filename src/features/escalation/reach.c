#include "features/escalation/reach.h"

#include <stdio.h>
#include <string.h>

#include "base/str.h"
#include "core/domain/phone.h"
#include "core/store/internal.h"
#include "features/escalation/on_duty.h"

constexpr int KEY_SIZE_MAX = CONTENT_ID_SIZE + KIOSK_ID_SIZE;

static const char *const state_names[] = {[REACH_NOBODY] = "nobody",
                                          [REACH_TRYING] = "trying",
                                          [REACH_SENT] = "sent",
                                          [REACH_FAILED] = "failed",
                                          [REACH_POSTED] = "posted"};

/* Parses the name of a state. An unknown name, as from a later release, gives REACH_NOBODY so that
 * nothing is promised. */
static enum reach_state parse_state(const char *name)
{
    for (size_t i = 0; i < sizeof state_names / sizeof state_names[0]; i++) {
        if (str_equal(state_names[i], name)) {
            return (enum reach_state)i;
        }
    }
    return REACH_NOBODY;
}

static void send_row(struct store *store, const char *table, const char *key, const char *station,
                     struct buf *body)
{
    char scope[KIOSK_ID_SIZE + sizeof "station:"];
    snprintf(scope, sizeof scope, "station:%s", station);
    buf_putc(body, '}');
    feed_put(store, table, key, scope, body->data);
    buf_fini(body);
}

/* ---- one alarm or request, under TOPIC/REF ---- */

static void find_by_key(struct store *store, const char *key, struct reach *out)
{
    struct query *query = db_query(
        store->db, "SELECT state, names_zh, names_en, at FROM reach WHERE key = ?1", "s", key);
    *out = (struct reach){.state = REACH_NOBODY};
    if (query_next(query)) {
        out->state = parse_state(query_text(query, 0));
        str_copy(out->names[LANG_ZH], REACH_NAMES_SIZE, query_text(query, 1));
        str_copy(out->names[LANG_EN], REACH_NAMES_SIZE, query_text(query, 2));
        out->at = query_int(query, 3);
        query_end(query);
    }
}

void reach_find(struct store *store, const char *topic, const char *ref, struct reach *out)
{
    char key[KEY_SIZE_MAX];
    snprintf(key, sizeof key, "%s/%s", topic, ref);
    find_by_key(store, key, out);
}

static void write_reach(struct store *store, const char *key, const char *state, const char *zh,
                        const char *en, instant at)
{
    db_run(store->db,
           "INSERT INTO reach(key, state, names_zh, names_en, at) VALUES(?1, ?2, ?3, ?4, ?5)"
           " ON CONFLICT(key) DO UPDATE SET state = excluded.state, names_zh = excluded.names_zh,"
           " names_en = excluded.names_en, at = excluded.at",
           "ssssi", key, state, zh, en, at);
}

void reach_set(struct store *store, const char *topic, const char *ref, const char *station,
               const struct reach *reach)
{
    char key[KEY_SIZE_MAX];
    struct reach old;
    struct buf body = {};
    const char *zh = reach->names[LANG_ZH], *en = reach->names[LANG_EN];
    snprintf(key, sizeof key, "%s/%s", topic, ref);
    find_by_key(store, key, &old);
    if (old.state == reach->state && str_equal(old.names[LANG_ZH], zh) &&
        str_equal(old.names[LANG_EN], en)) {
        return;
    }
    write_reach(store, key, state_names[reach->state], zh, en, reach->at);
    buf_printf(&body, "{\"state\":\"%s\"", state_names[reach->state]);
    put_text(&body, "names_zh", zh);
    put_text(&body, "names_en", en);
    put_int(&body, "at", reach->at);
    send_row(store, "reach", key, station, &body);
}

static void merge_reach(struct store *store, const char *key, [[maybe_unused]] const char *text,
                        const struct json_t *body)
{
    if (body == nullptr) {
        db_run(store->db, "DELETE FROM reach WHERE key = ?1", "s", key);
        return;
    }
    write_reach(store, key, row_text(body, "state"), row_text(body, "names_zh"),
                row_text(body, "names_en"), row_int(body, "at"));
}

static void drop_reach(struct store *store, [[maybe_unused]] const char *own)
{
    db_run(store->db,
           "DELETE FROM reach WHERE key NOT IN (SELECT key FROM stage WHERE tbl = 'reach')", "");
}

static bool is_over(struct store *store, const char *key, instant before)
{
    struct reach reach;
    find_by_key(store, key, &reach);
    return reach.at < before;
}

static void forget(struct store *store, instant before)
{
    db_run(store->db, "DELETE FROM reach WHERE at < ?1", "i", before);
}

/* ---- a station's channels, under STATION ---- */

void reach_find_ways(struct store *store, const char *station, struct reach_ways *out)
{
    struct query *query =
        db_query(store->db,
                 "SELECT is_always, can_call, can_text, members FROM reach_ways WHERE station = ?1",
                 "s", station);
    *out = (struct reach_ways){.is_always = false};
    if (query_next(query)) {
        out->is_always = query_int(query, 0) != 0;
        out->can_call = query_int(query, 1) != 0;
        out->can_text = query_int(query, 2) != 0;
        str_copy(out->members, sizeof out->members, query_text(query, 3));
        query_end(query);
    }
}

bool reach_takes_phone(const struct reach_ways *ways, const char *phone)
{
    return (ways->can_call && phone_is_national(phone)) ||
           (ways->can_text && on_duty_is_mobile(phone));
}

bool reach_is_possible(struct store *store, const char *station, instant now)
{
    struct reach_ways ways;
    struct on_duty phones[ON_DUTY_MAX];
    reach_find_ways(store, station, &ways);
    if (ways.is_always || (!ways.can_call && !ways.can_text)) {
        return ways.is_always;
    }
    /* Use the content version that the caller already holds, without reloading it, because a kiosk
     * keeps one version for a whole visit. */
    size_t n = on_duty_list(store_catalogue_locked(store), station, now, phones);
    for (size_t i = 0; i < n; i++) {
        char member[CONTENT_ID_SIZE + 2];
        snprintf(member, sizeof member, " %s ", phones[i].member);
        if (phones[i].is_certain &&
            ((phones[i].member[0] != '\0' && strstr(ways.members, member) != nullptr) ||
             reach_takes_phone(&ways, phones[i].phone))) {
            return true;
        }
    }
    return false;
}

static void write_ways(struct store *store, const char *station, const struct reach_ways *ways)
{
    db_run(store->db,
           "INSERT INTO reach_ways(station, is_always, can_call, can_text, members)"
           " VALUES(?1, ?2, ?3, ?4, ?5) ON CONFLICT(station) DO UPDATE SET"
           " is_always = excluded.is_always, can_call = excluded.can_call,"
           " can_text = excluded.can_text, members = excluded.members",
           "siiis", station, (int64_t)ways->is_always, (int64_t)ways->can_call,
           (int64_t)ways->can_text, ways->members);
}

void reach_set_ways(struct store *store, const char *station, const struct reach_ways *ways)
{
    struct reach_ways old;
    struct buf body = {};
    reach_find_ways(store, station, &old);
    if (old.is_always == ways->is_always && old.can_call == ways->can_call &&
        old.can_text == ways->can_text && str_equal(old.members, ways->members)) {
        return;
    }
    write_ways(store, station, ways);
    buf_printf(&body, "{\"is_always\":%d", (int)ways->is_always);
    put_int(&body, "can_call", ways->can_call);
    put_int(&body, "can_text", ways->can_text);
    put_text(&body, "members", ways->members);
    send_row(store, "reach_ways", station, station, &body);
}

static void merge_ways(struct store *store, const char *key, [[maybe_unused]] const char *text,
                       const struct json_t *body)
{
    struct reach_ways ways = {.is_always = row_int(body, "is_always") != 0,
                              .can_call = row_int(body, "can_call") != 0,
                              .can_text = row_int(body, "can_text") != 0};
    str_copy(ways.members, sizeof ways.members, row_text(body, "members"));
    write_ways(store, key, &ways);
}

static void drop_ways(struct store *store, [[maybe_unused]] const char *own)
{
    db_run(store->db,
           "DELETE FROM reach_ways"
           " WHERE station NOT IN (SELECT key FROM stage WHERE tbl = 'reach_ways')",
           "");
}

static const struct replica_row rows[] = {
    {"reach", PHASE_LAST, nullptr, merge_reach, drop_reach, is_over, forget},
    {"reach_ways", PHASE_LAST, nullptr, merge_ways, drop_ways, nullptr, nullptr},
    {0},
};
const struct mechanism mechanism_reach = {.rows = rows};
