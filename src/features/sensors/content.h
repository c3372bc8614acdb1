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
    const char *is; /* "": any value */
    int32_t below;  /* 0: any value */
    enum sensor_meaning meaning;
    bool is_fire;         /* an alarm for a fire or a gas leak */
    bool is_fire_assumed; /* The content does not say whether, so the names decide. */
};

struct sensor_type {
    const char *id, *station;
    struct text name;
    int32_t silent_hours; /* 0: the device reports only when something happens */
    int32_t life_hours;   /* 0: nobody waits for a sign of life */
    const struct sensor_event *events;
    size_t events_len;
};

CATALOGUE_LIST(catalogue_sensor_types, struct sensor_type, CONTENT_SENSOR)

/* NULL: the content has no such type. */
const struct sensor_type *catalogue_find_sensor_type(const struct catalogue *catalogue,
                                                     const char *id);

extern const struct schema sensor_schema;
extern const struct catalogue_part sensor_catalogue;

/* Whether this event of this type, both as rows of the content, is a fire. Its key `fire` says so,
 * or else the ids and names of both. */
bool sensor_event_is_fire(const struct json_t *type, const struct json_t *event);

#endif
