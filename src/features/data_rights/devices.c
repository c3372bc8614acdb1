#include "features/data_rights/devices.h"

#include <jansson.h>

#include "base/str.h"
#include "core/i18n/msg/privacy.h"
#include "core/i18n/say.h"
#include "features/sensors/device.h"
#include "lib/db/db.h"

#define OF_RESIDENT " FROM sensor_device WHERE person = ?1 AND person <> '' AND detached_at = 0"

static const char *describe(struct ledger_call *call, const struct sensor_device *device)
{
    return say(call, MSG_RIGHTS_DEVICE,
               sensor_device_type_name(call->catalogue, device, call->lang), device->code,
               device->source);
}

size_t rights_list_devices(struct ledger_call *call, const char *person, struct rights_device **out)
{
    struct db *db = store_db(call->store);
    struct sensor_device device;
    size_t n = 0, room = (size_t)db_int(db, 0, "SELECT count(*)" OF_RESIDENT, "s", person);
    *out = arena_array(call->arena, room, sizeof **out);
    struct query *query =
        db_query(db, "SELECT id" OF_RESIDENT " ORDER BY attached_at, id", "s", person);
    while (n < room && query_next(query) &&
           sensor_device_find(call->store, query_text(query, 0), &device)) {
        const char *place = sensor_device_place(call->catalogue, &device, call->lang, call->arena);
        (*out)[n++] = (struct rights_device){
            arena_strdup(call->arena, device.id), arena_strdup(call->arena, device.code),
            describe(call, &device), say(call, MSG_RIGHTS_DEVICE_KEEP_LINE, place), false};
    }
    query_end(query);
    return n;
}

const char *rights_tell_detached(struct ledger_call *call, const char *id)
{
    struct sensor_device device;
    if (!sensor_device_find(call->store, id, &device) || device.detached_at == 0 ||
        !str_equal(device.station, call->station)) {
        return nullptr;
    }
    return LP(call, "%s%s%s", say(call, MSG_RIGHTS_DEVICE_DETACHED, describe(call, &device)),
              call->lang == LANG_EN ? " " : "", say(call, MSG_RIGHTS_DEVICE_DETACH_LINE));
}

bool rights_end_devices(struct store *store, const char *person, const json_t *kept,
                        json_t *endings)
{
    size_t n = 0;
    bool are_known = true;
    struct query *query =
        db_query(store_db(store), "SELECT id" OF_RESIDENT " ORDER BY id", "s", person);
    for (; query_next(query); n++) {
        const json_t *is_kept = json_object_get(kept, query_text(query, 0));
        are_known = are_known && is_kept != nullptr;
        if (json_is_false(is_kept)) {
            json_array_append_new(endings, json_pack("[s{ss}]", op_kind_word(OP_SENSOR_DETACH),
                                                     "op", query_text(query, 0)));
        }
    }
    return are_known && n == json_object_size(kept);
}
