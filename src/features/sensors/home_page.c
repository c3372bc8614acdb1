#include "features/sensors/home_page.h"

#include <jansson.h>

#include "core/i18n/msg/households.h"
#include "core/i18n/say.h"
#include "core/pages/ledger.h"
#include "core/store/internal.h"

static void put_answer(struct ledger_call *call, const struct sensor_device *device,
                       const struct person *person, const char *fate, json_t *door)
{
    json_t *body = json_pack("{ss ss ss sI}", "station", device->station, "op", device->id, "fate",
                             fate, "version", (json_int_t)person->version);
    bool stays = door != nullptr;
    struct ledger_deed *deed = ledger_deed(call, OP_SENSOR_ATTACH, body, door, "sensors",
                                           say(call, MSG_SENSOR_HOME_SAVED));
    deed->erase_days = PEOPLE_ERASE_DAYS;
    ledger_add(call, (struct outline_part){
                         .kind = OUTLINE_ROW,
                         .id = LP(call, "sensor.%s", fate),
                         .icon = stays ? "home" : "check",
                         .label = say(call, stays ? MSG_SENSOR_HOME_STAYED : MSG_SENSOR_HOME_MOVED),
                         .line = say(call, stays ? MSG_SENSOR_HOME_STAYED_LINE
                                                 : MSG_SENSOR_HOME_MOVED_LINE),
                         .deed = deed});
}

void sensor_home_ask(struct ledger_call *call, const struct sensor_device *device)
{
    struct person person;
    if (!sensor_device_is_in_doubt(device) || !people_find(call->store, device->person, &person)) {
        return;
    }
    ledger_note(call, OUTLINE_CAUTION, say(call, MSG_SENSOR_HOME_ASK),
                device->has_new_address ? say(call, MSG_SENSOR_HOME_ASK_LINE) : nullptr);
    if (device->has_new_address) {
        put_answer(call, device, &person, "moved", nullptr);
    }
    json_auto_t *entry = ledger_open(call, device->entry);
    put_answer(
        call, device, &person, "stayed",
        json_pack("{ss ss}", "unit", row_text(entry, "unit"), "room", row_text(entry, "room")));
    ledger_add(call, (struct outline_part){.kind = OUTLINE_ROW,
                                           .id = "sensor.removed",
                                           .icon = "close",
                                           .label = say(call, MSG_SENSOR_HOME_REMOVED),
                                           .go = LP(call, "sensors/one/%s/detach", device->id)});
}

void sensor_home_remind(struct ledger_call *call)
{
    struct sensor_device device;
    const char *path = nullptr;
    int64_t n = 0;
    struct query *query =
        db_query(call->store->db,
                 "SELECT d.id FROM sensor_device d JOIN sensor_home h ON h.device = d.id"
                 " JOIN resident r ON r.id = d.person WHERE d.station = ?1 AND d.detached_at = 0"
                 " AND (h.entry <> r.op OR r.state = 'moved') ORDER BY d.id",
                 "s", call->station);
    while (query_next(query)) {
        if (sensor_device_find(call->store, query_text(query, 0), &device) &&
            sensor_device_is_in_doubt(&device) &&
            sensor_device_is_managed_by(call->store, call->catalogue, &device, call->member)) {
            path = n++ == 0 ? LP(call, "sensors/one/%s", device.id) : "sensors";
        }
    }
    if (n > 0) {
        ledger_add(call, (struct outline_part){.kind = OUTLINE_ROW,
                                               .id = "sensor.homes",
                                               .icon = "bell",
                                               .tone = OUTLINE_CAUTION,
                                               .label = say(call, MSG_SENSOR_HOME_ASK_N, n),
                                               .go = path});
    }
}
