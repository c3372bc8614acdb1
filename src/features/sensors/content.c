#include "features/sensors/content.h"

#include <string.h>

#include "base/str.h"
#include "core/content/catalogue/inferred.h"
#include "core/content/catalogue/part.h"
#include "core/i18n/msg/intake.h"

#define MEANING_WORD(name, word) word,
static const char *const meaning_list[] = {SENSOR_MEANING_LIST(MEANING_WORD)};
static const struct words meanings = {meaning_list, SENSOR_MEANING_COUNT};

static bool is_named(const json_t *row, enum msg words)
{
    return inferred_mentions(json_object_get(row, "id"), words) ||
           inferred_mentions(json_object_get(row, "name"), words);
}

static bool is_fire_id(const char *id)
{
    return str_starts(id, "smoke") || str_starts(id, "fire") || str_starts(id, "gas");
}

/* Returns whether the sensor event is a fire. The editor of release 110ee341 put "no-" before an
 * event's id when its "fire" checkbox was cleared. */
bool sensor_event_is_fire(const json_t *type, const json_t *event)
{
    const json_t *key = json_object_get(event, "fire");
    const char *id = json_string_value(json_object_get(event, "id"));
    if (key != nullptr) {
        return json_is_true(key);
    }
    if (id != nullptr && is_fire_id(id)) {
        return true;
    }
    if (id != nullptr && str_starts(id, "no-") && is_fire_id(id + strlen("no-"))) {
        return false;
    }
    /* A battery that is on fire is a fire, but a smoke detector's flat battery is not. */
    if (is_named(event, MSG_DANGER_NO_FIRE_WORDS)) {
        return is_named(event, MSG_DANGER_SURE_FIRE_WORDS) &&
               !is_named(event, MSG_DANGER_EQUIPMENT_WORDS);
    }
    return is_named(event, MSG_DANGER_FIRE_WORDS) ||
           (is_named(type, MSG_DANGER_DETECTOR_WORDS) &&
            inferred_says_only(json_object_get(event, "name"), MSG_DANGER_GENERIC_WORDS));
}

static void read_event(struct reader *reader, const json_t *type, const json_t *row,
                       struct sensor_event *event)
{
    event->id = read_string(reader, row, "id");
    event->name = read_text(reader, row, "name");
    event->field = read_string(reader, row, "field");
    event->is = read_string(reader, row, "is");
    event->below = read_int(reader, row, "below", 0, 0, INT32_MAX);
    event->meaning = (enum sensor_meaning)read_word(reader, row, "means", meanings, SENSOR_REQUEST);
    event->is_fire = event->meaning == SENSOR_ALARM && sensor_event_is_fire(type, row);
    event->is_fire_assumed = json_object_get(row, "fire") == nullptr;
}

static void read_type(struct reader *reader, const json_t *row, void *out)
{
    struct sensor_type *type = out;
    type->id = read_string(reader, row, "id");
    type->station = read_string(reader, row, "station");
    type->name = read_text(reader, row, "name");
    type->silent_hours = read_int(reader, row, "silent_hours", 0, 0, SENSOR_HOURS_MAX);
    type->life_hours = read_int(reader, row, "life_hours", 0, 0, SENSOR_HOURS_MAX);
    const json_t *list = read_array(reader, row, "events", &type->events_len);
    if (type->events_len > SENSOR_EVENTS_MAX) {
        read_fail(reader, "events", "a shorter list");
        type->events_len = 0;
    }
    struct sensor_event *events = arena_array(reader->arena, type->events_len, sizeof *events);
    for (size_t i = 0; i < type->events_len; i++) {
        read_event(reader, row, json_array_get(list, i), &events[i]);
    }
    type->events = events;
}

const struct sensor_type *catalogue_find_sensor_type(const struct catalogue *catalogue,
                                                     const char *id)
{
    for (size_t i = 0; i < catalogue_len(catalogue, CONTENT_SENSOR); i++) {
        if (str_equal(catalogue_sensor_types(catalogue)[i].id, id)) {
            return &catalogue_sensor_types(catalogue)[i];
        }
    }
    return nullptr;
}

static const struct catalogue_kind kinds[] = {
    {CONTENT_SENSOR, sizeof(struct sensor_type), read_type},
    {0},
};
const struct catalogue_part sensor_catalogue = {.kinds = kinds};
