#include "features/sensors/danger.h"

#include <jansson.h>

#include "base/str.h"
#include "core/store/internal.h"
#include "features/sensors/content.h"
#include "features/sensors/device.h"

/* Returns whether the sensor event behind the alarm is a fire. Kiosks get only the device's type
 * and the event's name with an alarm, so the event is found by those. If that type is no longer in
 * the content, every type is searched. */
bool sensor_alarm_is_fire(const struct catalogue *catalogue, const struct alarm *alarm)
{
    const struct sensor_type *own =
        catalogue != nullptr ? catalogue_find_sensor_type(catalogue, alarm->kind) : nullptr;
    for (size_t i = 0; catalogue != nullptr && i < catalogue_len(catalogue, CONTENT_SENSOR); i++) {
        const struct sensor_type *type = &catalogue_sensor_types(catalogue)[i];
        for (size_t e = 0; (own == nullptr || own == type) && e < type->events_len; e++) {
            if (type->events[e].is_fire &&
                str_equal(text_in(type->events[e].name, LANG_ZH), alarm->what[LANG_ZH])) {
                return true;
            }
        }
    }
    return false;
}

/* Returns whether this is a fire alarm from a detector in the station itself. Such a device has the
 * station's name as its place (sensor_device_place). */
bool sensor_alarm_is_inside(const struct catalogue *catalogue, const struct alarm *alarm,
                            const char *station)
{
    if (!str_equal(alarm->station, station) || !sensor_alarm_is_fire(catalogue, alarm)) {
        return false;
    }
    const struct station *found = catalogue_find_station(catalogue, station);
    return found != nullptr && str_equal(text_in(found->name, LANG_ZH), alarm->where[LANG_ZH]);
}

void sensor_judge_load(struct application *a, const struct catalogue *next)
{
    const struct catalogue *present = store_catalogue_locked(a->store);
    struct alarm alarm;
    struct query *query = db_query(a->store->db,
                                   "SELECT l.id FROM alarm l JOIN sensor_alarm s ON s.alarm = l.id"
                                   " WHERE l.closed_at = 0",
                                   "");
    while (query_next(query)) {
        if (alarm_find(a->store, query_text(query, 0), &alarm) &&
            (sensor_alarm_is_fire(present, &alarm) > sensor_alarm_is_fire(next, &alarm) ||
             sensor_alarm_is_inside(present, &alarm, alarm.station) >
                 sensor_alarm_is_inside(next, &alarm, alarm.station))) {
            verdict_set(a, VERDICT_REFUSED, REASON_FIRE_ALARM_OPEN);
        }
    }
}

bool sensor_alarm_find_door(const struct ledger_asker *asker, const char *alarm,
                            struct arena *arena, struct sensor_door *out)
{
    struct sensor_device device;
    struct person person;
    if (!sensor_device_find_by_alarm(asker->store, alarm, &device)) {
        return false;
    }
    struct ledger_call call = {.store = asker->store,
                               .keys = asker->keys,
                               .catalogue = store_catalogue(asker->store),
                               .lang = asker->lang,
                               .arena = arena};
    const char *address = arena_strdup(arena, sensor_device_address(&call, &device));
    *out = (struct sensor_door){address, "", ""};
    if (people_find(asker->store, device.person, &person)) {
        json_auto_t *sealed = ledger_open(&call, person.op);
        struct person_details details = person_details_take(sealed, arena);
        *out = (struct sensor_door){address, details.phone, details.contact_phone};
    }
    return true;
}
