/* The types of sensor, each with the table that says what its reports mean. */
#ifndef FEATURES_SENSORS_CONTENT_H
#define FEATURES_SENSORS_CONTENT_H

#include "core/content/catalogue/catalogue.h"
#include "core/content/catalogue/text.h"
#include "core/domain/content.h"

struct json_t;

#define SENSOR_MEANING_LIST(X)                                                                     \
    X(ALARM, "alarm")                                                                              \
    X(REQUEST, "request")                                                                          \
    X(LIFE, "life")                                                                                \
    X(BATTERY, "battery")

#define SENSOR_MEANING_ENUM(name, word) SENSOR_##name,
enum sensor_meaning { SENSOR_MEANING_LIST(SENSOR_MEANING_ENUM) SENSOR_MEANING_COUNT };
#undef SENSOR_MEANING_ENUM

enum { SENSOR_EVENTS_MAX = 16, SENSOR_HOURS_MAX = 24 * 31 };

struct sensor_event {
    const char *id;
    struct text name;
    const char *field;
    const char *is; /* the value that the field must have; "" for any */
    int32_t below;  /* the field's value must be below this; 0 for any */
    enum sensor_meaning meaning;
    bool is_fire; /* an alarm for a fire or a gas leak */
    /* The content does not say whether the event is a fire, so `is_fire` was inferred from its
     * names. */
    bool is_fire_assumed;
};

struct sensor_type {
    const char *id, *station;
    struct text name;
    /* the hours without a report after which the device counts as silent; 0 if it reports only when
     * something happens */
    int32_t silent_hours;
    /* the hours within which the resident must give a sign of life; 0 if this type of sensor does
     * not watch for that */
    int32_t life_hours;
    const struct sensor_event *events;
    size_t events_len;
};

CATALOGUE_LIST(catalogue_sensor_types, struct sensor_type, CONTENT_SENSOR)

/* Returns the sensor type with this id, or NULL if the content has none. */
const struct sensor_type *catalogue_find_sensor_type(const struct catalogue *catalogue,
                                                     const char *id);

extern const struct schema sensor_schema;
extern const struct catalogue_part sensor_catalogue;

/* Returns whether this event of this sensor type, both given as JSON from the content, is a fire.
 * The event's key `fire` decides, or else the ids and names of both. */
bool sensor_event_is_fire(const struct json_t *type, const struct json_t *event);

#endif
