/* Parses the message (a "push") that an IoT platform sends about one device. All three formats give
 * the same struct. */
#ifndef FEATURES_SENSORS_PUSH_H
#define FEATURES_SENSORS_PUSH_H

#include "base/arena.h"
#include "base/instant.h"
#include "features/sensors/content.h"

enum sensor_format { SENSOR_ONENET, SENSOR_AEP, SENSOR_JSON, SENSOR_FORMAT_COUNT };
enum { SENSOR_PUSH_MAX = 32 * 1024, SENSOR_CODE_SIZE = 65 };
/* A report can be this late, because the platform OneNET retries for 2 h 45 min. */
enum { SENSOR_LATE_S = 3 * HOUR_S };

struct sensor_value {
    const char *field, *text; /* The text of an object or an array is "". */
    const struct sensor_value *next;
};

/* One parsed message from an IoT platform about a device. The strings are in the arena. */
struct sensor_push {
    const char *device; /* the device's ID at the platform */
    /* identifies the push, and stays the same when the platform sends it again */
    const char *identity;
    instant at;
    /* the time of the push by the platform's clock, if `at` may be by the device's own; else 0 */
    instant pushed_at;
    bool is_undated; /* The report has no usable time, so `at` is that of the push. */
    bool is_offline; /* The platform says that it has lost the device. */
    const struct sensor_value *values;
    const char *msg, *nonce, *signature; /* set only in OneNET's format, and otherwise "" */
};

const char *sensor_format_word(enum sensor_format format);
/* Returns the enum sensor_format with this name, or -1. */
int sensor_format_parse(const char *word);

/* Parses a push, whose `body` is any bytes. Returns NULL, or a constant sentence that says what is
 * wrong. */
const char *sensor_push_parse(enum sensor_format format, const char *body, size_t len,
                              struct arena *arena, struct sensor_push *out);
bool sensor_push_matches(const struct sensor_push *push, const struct sensor_event *event);

#endif
