/* Decides whether a device's report belongs to an alarm that the device has already raised. */
#ifndef FEATURES_SENSORS_REPEAT_H
#define FEATURES_SENSORS_REPEAT_H

#include "features/sensors/device.h"

/* New reports join an open alarm only for this long, so that a forgotten alarm cannot hide next
 * week's fire. */
enum { SENSOR_SAME_ALARM_S = HOUR_S };

struct sensor_times {
    instant at;        /* the time according to the report */
    instant pushed_at; /* the time according to the platform; not before `at` */
    instant now;       /* the time according to the hub; not before `pushed_at` */
};

enum sensor_repeat {
    SENSOR_NEW_ALARM,
    SENSOR_SAME_PUSH,
    SENSOR_OF_OPEN_ALARM,
    /* The report probably belongs to a past alarm. A new report looks the same if a clock has just
     * been changed. */
    SENSOR_OF_PAST_ALARM,
};

/* Remembers a push for three days. Returns false if it has arrived before. */
bool sensor_repeat_note_push(struct store *store, const char *id, instant now);
enum sensor_repeat sensor_repeat_find(struct store *store, const struct sensor_device *device,
                                      const char *event, struct sensor_times times);

#endif
