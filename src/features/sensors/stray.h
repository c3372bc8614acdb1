/* A stray is a device that a platform reports on, but that staff have not attached. The hub lists
 * the most recent ones, so that staff can attach them. The list is not made from ops. */
#ifndef FEATURES_SENSORS_STRAY_H
#define FEATURES_SENSORS_STRAY_H

#include "core/store/mechanism.h"
#include "features/sensors/device.h"

#define SENSOR_STRAY_DUE "sensor_stray"

enum {
    SENSOR_STRAYS_MAX = 50,
    SENSOR_STRAY_KEPT_S = 7 * DAY_S,
    /* the most untaken alarms from one source's unattached devices in the last hour */
    SENSOR_STRAY_ALARMS_MAX = 3,
};

struct sensor_stray {
    char id[SENSOR_ID_SIZE];
    char source[SENSOR_NAME_SIZE], code[SENSOR_CODE_SIZE];
    instant heard_at;
    instant alarm_at; /* when a report last looked like an alarm, or 0 */
};

void sensor_stray_make_id(struct store *store, const char *source, const char *code,
                          char out[SENSOR_ID_SIZE]);
bool sensor_stray_find(struct store *store, const char *id, struct sensor_stray *out);
/* Lists in the arena the strays of the sources that the station is in charge of, those with an
 * alarm first. */
size_t sensor_stray_list(struct store *store, const struct catalogue *catalogue,
                         const char *station, struct arena *arena, struct sensor_stray **out);

/* Records a report from an unattached device, in a batch. A source keeps SENSOR_STRAYS_MAX such
 * devices, and drops those without an alarm first. */
void sensor_stray_note(struct store *store, const char *source, const char *code, bool is_alarm,
                       instant now);
void sensor_stray_remove(struct store *store, const char *source, const char *code);
/* Removes the strays that have not been heard for SENSOR_STRAY_KEPT_S. */
void sensor_stray_expire(struct store *store, const struct due_row *due, instant now);

#endif
