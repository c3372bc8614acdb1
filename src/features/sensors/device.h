/* The devices that staff have attached to a care file or a place. Only the hub has them. */
#ifndef FEATURES_SENSORS_DEVICE_H
#define FEATURES_SENSORS_DEVICE_H

#include "core/domain/member.h"
#include "features/residents/people.h"
#include "features/sensors/source.h"

struct sensor_type;

enum { SENSOR_ID_SIZE = 2 * OP_ID_SIZE + 1 };

struct sensor_device {
    char id[SENSOR_ID_SIZE]; /* of the op that attached it */
    char source[SENSOR_NAME_SIZE], code[SENSOR_CODE_SIZE], type[CONTENT_ID_SIZE];
    char station[KIOSK_ID_SIZE];
    char person[PERSON_ID_SIZE];  /* "": it belongs to a place */
    char estate[CONTENT_ID_SIZE]; /* "": it is in the station. */
    int32_t building;
    int64_t entry; /* the op whose envelope has the door (home.h), or 0 */
    /* The resident has another address at the station, or has moved away, and staff have not said
     * what became of the device. */
    bool has_new_address, has_moved_away;
    char other_estate[CONTENT_ID_SIZE]; /* where it may be instead; "": in no other building */
    int32_t other_building;             /* 0: not known */
    instant attached_at, detached_at, heard_at, life_at; /* 0: that has not happened */
};

/* Also finds one that was detached. */
bool sensor_device_find(struct store *store, const char *id, struct sensor_device *out);
bool sensor_device_find_attached(struct store *store, const char *source, const char *code,
                                 struct sensor_device *out);
/* Makes it the device as it would be at the home to which its resident was last transferred. False:
 * there was no transfer. An alarm rings there too, with SENSOR_EVENT_MOVED before its event. */
bool sensor_device_follow_transfer(struct store *store, struct sensor_device *device);
#define SENSOR_EVENT_MOVED "moved:"
/* Finds the device at the home that this alarm is for. */
bool sensor_device_find_by_alarm(struct store *store, const char *alarm, struct sensor_device *out);
/* Finds the attached device that caused this request. */
bool sensor_device_find_by_task(struct store *store, const char *ticket, struct sensor_device *out);
/* Whether the member's role and grids allow the device's page. The caller checks the station. */
bool sensor_device_is_managed_by(struct store *store, const struct catalogue *catalogue,
                                 const struct sensor_device *device, const struct member *member);
/* Lists the station's attached devices, in the arena. */
size_t sensor_device_list(struct store *store, const char *station, struct arena *arena,
                          struct sensor_device **out);
/* The same for one resident's. */
size_t sensor_device_list_of(struct store *store, const char *person, struct arena *arena,
                             struct sensor_device **out);
bool sensor_device_is_in_doubt(const struct sensor_device *device);
/* "" if the device is in the station, or the content has lost its estate. */
const char *sensor_device_grid(const struct catalogue *catalogue,
                               const struct sensor_device *device);
/* Whether it has missed the regular reports that its type should make. */
bool sensor_device_is_silent(struct store *store, const struct sensor_device *device,
                             const struct sensor_type *type, instant now);
/* Whether one of the station's devices reports through a source whose key was revoked. */
bool sensor_station_is_deaf(struct store *store, const char *station);
/* Names the building at most, or both if it is in doubt, so that messages and kiosks may show it.
 */
const char *sensor_device_place(const struct catalogue *catalogue,
                                const struct sensor_device *device, enum lang lang,
                                struct arena *arena);
/* The same with the doors. The caller checks the right. */
const char *sensor_device_address(struct ledger_call *call, const struct sensor_device *device);
const char *sensor_device_type_name(const struct catalogue *catalogue,
                                    const struct sensor_device *device, enum lang lang);

#endif
