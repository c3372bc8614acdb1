#include "features/emergency/alarm_names.h"

#include <jansson.h>

#include "base/scope.h"
#include "base/str.h"
#include "core/i18n/msg/alarms.h"
#include "core/i18n/msg/counter.h"
#include "core/i18n/phrase.h"
#include "core/i18n/text.h"
#include "core/store/internal.h"

static void put_name(struct buf *body, size_t *written, const char *key, const char *name)
{
    buf_puts(body, (*written)++ == 0 ? ",\"names\":{" : ",");
    buf_put_json(body, key);
    buf_putc(body, ':');
    buf_put_json(body, name);
}

/* Returns the key under which a station's detail is stored among the names. It has slashes, so it
 * cannot clash with a member's id. */
static const char *make_key(struct arena *arena, const char *station, const char *part,
                            enum lang lang)
{
    return arena_printf(arena, "%s/%s/%s", station, part, lang == LANG_ZH ? "zh" : "en");
}

static void put_origin(struct store *store, const char *id, struct buf *body, size_t *written)
{
    const struct station *station = catalogue_find_station(store_catalogue_locked(store), id);
    SCOPED_ARENA arena = {};
    for (enum lang lang = 0; station != nullptr && lang < LANG_COUNT; lang++) {
        put_name(body, written, make_key(&arena, id, "name", lang), text_in(station->name, lang));
        put_name(body, written, make_key(&arena, id, "area", lang), text_in(station->area, lang));
        put_name(body, written, make_key(&arena, id, "address", lang),
                 text_in(station->address, lang));
    }
}

const char *alarm_names_show(const struct member *member, const char *station, enum lang lang)
{
    return member->role == MEMBER_WARDEN && station[0] != '\0' &&
                   !str_equal(member->station, station)
               ? text_get(lang, MSG_COUNTER_ROLE_WARDEN)
               : member->name;
}

void alarm_names_put(struct store *store, const struct alarm *alarm, const char *to,
                     struct buf *body)
{
    const char *ids[] = {alarm->raised_by, alarm->taken_by, alarm->link_by, alarm->confirmed_by,
                         alarm->closed_by};
    size_t written = 0;
    for (size_t i = 0; i < sizeof ids / sizeof ids[0]; i++) {
        struct member member;
        size_t first = 0;
        while (!str_equal(ids[first], ids[i])) {
            first++;
        }
        if (first == i && ids[i][0] != '\0' && member_find_any(store, ids[i], &member)) {
            put_name(body, &written, member.id, alarm_names_show(&member, to, LANG_ZH));
        }
    }
    if (!str_equal(alarm->station, to)) {
        put_origin(store, alarm->station, body, &written);
    }
    buf_puts(body, written > 0 ? "}" : "");
}

void alarm_names_merge(struct store *store, const json_t *body)
{
    json_t *names = json_object_get(body, "names");
    for (void *at = json_object_iter(names); at != nullptr; at = json_object_iter_next(names, at)) {
        const char *name = json_string_value(json_object_iter_value(at));
        if (name != nullptr) {
            db_run(store->db,
                   "INSERT INTO alarm_name(member, name) VALUES(?1, ?2)"
                   " ON CONFLICT(member) DO UPDATE SET name = excluded.name",
                   "ss", json_object_iter_key(at), name);
        }
    }
}

bool alarm_names_find(struct store *store, const char *member, char out[MEMBER_NAME_SIZE])
{
    struct member account;
    out[0] = '\0';
    if (member_find_any(store, member, &account)) {
        return str_copy(out, MEMBER_NAME_SIZE, account.name);
    }
    struct query *query =
        db_query(store->db, "SELECT name FROM alarm_name WHERE member = ?1", "s", member);
    if (query_next(query)) {
        (void)str_copy(out, MEMBER_NAME_SIZE, query_text(query, 0));
        query_end(query);
    }
    return out[0] != '\0';
}

static struct text find_part(struct store *store, const char *station, const char *part,
                             struct arena *arena)
{
    const char *words[LANG_COUNT] = {};
    for (enum lang lang = 0; lang < LANG_COUNT; lang++) {
        struct query *query = db_query(store->db, "SELECT name FROM alarm_name WHERE member = ?1",
                                       "s", make_key(arena, station, part, lang));
        words[lang] = query_next(query) ? arena_strdup(arena, query_text(query, 0)) : "";
        query_end(query);
    }
    return (struct text){words[LANG_ZH], words[LANG_EN]};
}

struct alarm_origin alarm_names_find_origin(struct store *store, const struct catalogue *catalogue,
                                            const struct alarm *alarm, struct arena *arena)
{
    const struct station *station = catalogue_find_station(catalogue, alarm->station);
    if (station != nullptr) {
        return (struct alarm_origin){station->name, station->area, station->address};
    }
    struct text name = find_part(store, alarm->station, "name", arena);
    return (struct alarm_origin){
        .name = text_is_empty(name) ? (struct text){alarm->station, alarm->station} : name,
        .area = find_part(store, alarm->station, "area", arena),
        .address = find_part(store, alarm->station, "address", arena)};
}

bool alarm_names_is_at_origin(const struct alarm *alarm, const struct alarm_origin *origin)
{
    const char *where = alarm->where[LANG_ZH];
    return where[0] == '\0' || str_equal(where, text_in(origin->name, LANG_ZH)) ||
           phrase_is(where, MSG_ALARM_HERE);
}
