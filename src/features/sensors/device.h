/* The devices that staff have attached to a care file or a place. Only the hub has them. */
#ifndef FEATURES_SENSORS_DEVICE_H
#define FEATURES_SENSORS_DEVICE_H

#include "core/domain/member.h"
#include "features/residents/people.h"
#include "features/sensors/source.h"

struct sensor_type;

enum { SENSOR_ID_SIZE = 2 * OP_ID_SIZE + 1 };

struct sensor_device {
    char id[SENSOR_ID_SIZE]; /* the id of the op that attached the device */
    char source[SENSOR_NAME_SIZE], code[SENSOR_CODE_SIZE], type[CONTENT_ID_SIZE];
    char station[KIOSK_ID_SIZE];
    char person[PERSON_ID_SIZE];  /* the resident, or "" if the device belongs to a place */
    char estate[CONTENT_ID_SIZE]; /* "" if the device is in the station */
    int32_t building;
    /* the row of the op whose envelope has the device's unit and room (home.h), or 0 */
    int64_t entry;
    /* The resident has another address at the station, or has moved away, and staff have not said
     * what became of the device. */
    bool has_new_address, has_moved_away;
    /* the estate where the device may be instead; "" if it can be in no other building */
    char other_estate[CONTENT_ID_SIZE];
    int32_t other_building;                              /* 0: not known */
    instant attached_at, detached_at, heard_at, life_at; /* each is 0 if it has not happened */
};

/* Finds a device by its id, even if it was detached. */
bool sensor_device_find(struct store *store, const char *id, struct sensor_device *out);
bool sensor_device_find_attached(struct store *store, const char *source, const char *code,
                                 struct sensor_device *out);
/* Changes *device to what it would be at the home to which its resident's care file was last
 * transferred. Returns false if there was no transfer. The device's alarms are raised for that home
 * too, with SENSOR_EVENT_MOVED before the event's id. */
bool sensor_device_follow_transfer(struct store *store, struct sensor_device *device);
#define SENSOR_EVENT_MOVED "moved:"
/* Finds the device that raised this alarm, with the address of the home that the alarm is for. */
bool sensor_device_find_by_alarm(struct store *store, const char *alarm, struct sensor_device *out);
/* Finds the attached device that caused this request. */
bool sensor_device_find_by_task(struct store *store, const char *ticket, struct sensor_device *out);
/* Returns whether the staff member's role and areas (grids) allow opening the device's page. The
 * caller checks the station. */
bool sensor_device_is_managed_by(struct store *store, const struct catalogue *catalogue,
                                 const struct sensor_device *device, const struct member *member);
/* Lists the station's attached devices, in the arena. */
size_t sensor_device_list(struct store *store, const char *station, struct arena *arena,
                          struct sensor_device **out);
/* Lists one resident's attached devices, in the arena. */
size_t sensor_device_list_of(struct store *store, const char *person, struct arena *arena,
                             struct sensor_device **out);
bool sensor_device_is_in_doubt(const struct sensor_device *device);
/* Returns the device's grid (网格), or "" if it is in the station or its estate is no longer in the
 * content. */
const char *sensor_device_grid(const struct catalogue *catalogue,
                               const struct sensor_device *device);
/* Returns whether the device has missed the regular reports that its type should make. */
bool sensor_device_is_silent(struct store *store, const struct sensor_device *device,
                             const struct sensor_type *type, instant now);
/* Returns whether one of the station's devices reports through a source (an IoT platform) whose
 * secret was revoked. */
bool sensor_station_is_deaf(struct store *store, const char *station);
/* Returns the device's place for messages and kiosks. It names no more than the building, or both
 * buildings if the place is in doubt. */
const char *sensor_device_place(const struct catalogue *catalogue,
                                const struct sensor_device *device, enum lang lang,
                                struct arena *arena);
/* Like sensor_device_place, but with the unit and room. The caller checks the member's right. */
const char *sensor_device_address(struct ledger_call *call, const struct sensor_device *device);
const char *sensor_device_type_name(const struct catalogue *catalogue,
                                    const struct sensor_device *device, enum lang lang);

#endif
