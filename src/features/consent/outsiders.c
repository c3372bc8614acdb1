#include "features/consent/outsiders.h"

#include <stdlib.h>
#include <string.h>

#include <jansson.h>

#include "base/scope.h"
#include "base/str.h"
#include "core/i18n/consent.h"
#include "core/store/internal.h"
#include "features/api_keys/api_key.h"
#include "features/notifications/code_text.h"
#include "features/notifications/templates.h"

#define SETTING "outsiders"

const struct outside_reader *outside_readers_find(const struct outside_readers *readers,
                                                  const char *id)
{
    for (size_t i = 0; i < readers->n; i++) {
        if (str_equal(readers->all[i].id, id)) {
            return &readers->all[i];
        }
    }
    return nullptr;
}

void outside_readers_add(struct outside_readers *readers, struct outside_reader reader)
{
    if (readers->n < OUTSIDE_READERS_MAX && outside_readers_find(readers, reader.id) == nullptr) {
        readers->all[readers->n++] = reader;
    }
}

/* ---- at the hub ---- */

static json_t *list_systems(struct store *store)
{
    SCOPED_ARENA arena = {};
    struct api_key *keys = nullptr;
    json_t *list = json_array();
    size_t n = api_key_list(store, &arena, &keys);
    for (size_t i = 0; i < n; i++) {
        if (keys[i].revoked_at == 0 && api_key_has_right(&keys[i], API_RIGHT_PERSONAL)) {
            json_array_append_new(list, json_pack("{ss ss ss}", "id", keys[i].reader, "name",
                                                  keys[i].name, "stations", keys[i].stations));
        }
    }
    return list;
}

/* Lists the providers that may get a resident's phone number. One that has only templates for staff
 * is left out. */
static json_t *list_providers(struct store *store)
{
    json_t *list = json_array();
    struct query *row = db_query(store->db,
                                 "SELECT c.kind, c.station, t.name FROM channel c"
                                 " JOIN channel_template t ON t.channel = c.id"
                                 " ORDER BY c.kind, c.station, t.name",
                                 "");
    while (query_next(row)) {
        const struct message_template *template = template_find(query_text(row, 2));
        const json_t *last = json_array_get(list, json_array_size(list) - 1);
        bool is_listed = str_equal(row_text(last, "kind"), query_text(row, 0)) &&
                         str_equal(row_text(last, "stations"), query_text(row, 1));
        if (!is_listed && template != nullptr && !template_is_for_staff(template)) {
            json_array_append_new(list, json_pack("{ss ss}", "kind", query_text(row, 0), "stations",
                                                  query_text(row, 1)));
        }
        if (str_equal(query_text(row, 2), CODE_TEXT_TOPIC)) {
            json_object_set_new(json_array_get(list, json_array_size(list) - 1), "codes",
                                json_true());
        }
    }
    return list;
}

static json_t *list_all(struct store *store)
{
    return json_pack("{so so}", "readers", list_systems(store), "providers", list_providers(store));
}

/* Returns the stored setting as JSON, or NULL if there is none. */
static json_t *read_setting(struct store *store)
{
    struct query *row =
        db_query(store->db, "SELECT value FROM setting WHERE key = ?1", "s", SETTING);
    json_t *all = query_next(row) ? json_loads(query_text(row, 0), 0, nullptr) : nullptr;
    query_end(row);
    return all;
}

enum status outsiders_tell(struct store *store)
{
    enum status status = OK;
    json_t *all = list_all(store), *told = read_setting(store);
    bool has_some = json_array_size(json_object_get(all, "readers")) > 0 ||
                    json_array_size(json_object_get(all, "providers")) > 0;
    if (told != nullptr ? !json_equal(all, told) : has_some) {
        SCOPED_FREE char *text = json_dumps(all, JSON_COMPACT);
        status = store_setting_set(store, SETTING, text);
    }
    json_decref(all);
    json_decref(told);
    return status;
}

/* ---- of one station ---- */

static bool serves(const json_t *one, const char *station, struct arena *arena)
{
    const char *stations = row_text(one, "stations");
    return stations[0] == '\0' || strstr(arena_printf(arena, " %s ", stations),
                                         arena_printf(arena, " %s ", station)) != nullptr;
}

struct outsiders outsiders_read(struct store *store, const char *station, struct arena *arena)
{
    struct outsiders out = {.providers = 0};
    (void)str_copy(out.station, sizeof out.station, station);
    json_t *all = is_hub(store) ? list_all(store) : read_setting(store), *one = nullptr;
    size_t i = 0;
    json_array_foreach(json_object_get(all, "readers"), i, one)
    {
        const char *id = arena_strdup(arena, row_text(one, "id"));
        const char *name = arena_strdup(arena, row_text(one, "name"));
        if (serves(one, station, arena)) {
            outside_readers_add(&out.systems, (struct outside_reader){id, {name, name}});
        }
    }
    json_array_foreach(json_object_get(all, "providers"), i, one)
    {
        bool is_aliyun = str_equal(row_text(one, "kind"), messaging_kind_name(MESSAGING_ALIYUN));
        if (serves(one, station, arena)) {
            out.providers |= is_aliyun ? CONSENT_BY_ALIYUN : CONSENT_BY_TENCENT;
            out.sends_codes |= json_is_true(json_object_get(one, "codes"));
        }
    }
    json_decref(all);
    return out;
}
