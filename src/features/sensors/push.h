/* Reads what a platform pushes about one device. The three formats give the same result. */
#ifndef FEATURES_SENSORS_PUSH_H
#define FEATURES_SENSORS_PUSH_H

#include "base/arena.h"
#include "base/instant.h"
#include "features/sensors/content.h"

enum sensor_format { SENSOR_ONENET, SENSOR_AEP, SENSOR_JSON, SENSOR_FORMAT_COUNT };
enum { SENSOR_PUSH_MAX = 32 * 1024, SENSOR_CODE_SIZE = 65 };
enum { SENSOR_LATE_S = 3 * HOUR_S }; /* OneNET retries for 2 h 45 min. */

struct sensor_value {
    const char *field, *text; /* The text of an object or an array is "". */
    const struct sensor_value *next;
};

/* The strings lie in the arena. */
struct sensor_push {
    const char *device;   /* as the platform calls it */
    const char *identity; /* is the same when the platform sends the push again */
    instant at;
    instant pushed_at; /* by the platform's clock, if `at` may be by the device's own; else 0 */
    bool is_undated;   /* The report has no usable time, so `at` is that of the push. */
    bool is_offline;   /* The platform says that it has lost the device. */
    const struct sensor_value *values;
    const char *msg, *nonce, *signature; /* OneNET's; "" in the other formats */
};

const char *sensor_format_word(enum sensor_format format);
/* -1 if the word names no format. */
int sensor_format_parse(const char *word);

/* `body` is any bytes. Returns NULL, or a constant sentence that says what is wrong. */
const char *sensor_push_parse(enum sensor_format format, const char *body, size_t len,
                              struct arena *arena, struct sensor_push *out);
bool sensor_push_matches(const struct sensor_push *push, const struct sensor_event *event);

#endif
