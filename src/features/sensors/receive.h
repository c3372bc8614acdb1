/* Turns a device's reports, and the lack of them, into ops at the hub. An alarm is a `whistle` op
 * and a task is a request filed on the station's form for staff, so every kiosk and page already
 * handles them. Both ops name the device as "sensor", and the event of its sensor type as
 * "event". */
#ifndef FEATURES_SENSORS_RECEIVE_H
#define FEATURES_SENSORS_RECEIVE_H

#include "core/store/mechanism.h"
#include "features/sensors/device.h"

#define SENSOR_DUE "sensor"
#define SENSOR_LATE_SIGN_DUE "sensor_sign"
/* The name of the event for a sign of life from the home of a resident who is recorded as in
 * hospital. */
#define SENSOR_EVENT_HOME "home"

enum sensor_news {
    SENSOR_NO_NEWS,    /* sensor_receive would change nothing */
    SENSOR_ONLY_HEARD, /* The push says only that the device works. */
    SENSOR_HAS_EVENT,
};

/* Returns what news a push brings, without writing anything. */
enum sensor_news sensor_weigh(struct store *store, const char *source,
                              const struct sensor_push *push, instant now, bool *is_attached);
/* Handles a push, in a batch. A push that comes again changes nothing. Returns false if no such
 * device is attached. */
bool sensor_receive(struct store *store, const char *source, const struct sensor_push *push,
                    instant now);
/* The periodic check of whether the device `due->key`, or its resident, has been silent for too
 * long. */
void sensor_watch(struct store *store, const struct due_row *due, instant now);
/* Ends the alert of the resident `due->key` if staff had seen them in time, but a kiosk told the
 * hub only after the alert was raised. */
void sensor_weigh_late_sign(struct store *store, const struct due_row *due, instant now);

#endif
