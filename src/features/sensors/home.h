/* The home in which a device is installed. The hub's table sensor_home holds the address that its
 * resident had when staff last said where it is. Reading a device compares that with the register,
 * so an edit, an import, its undoing and a merge all raise the same question.
 *
 * The door is only in an envelope. A former entry of the register is therefore kept until staff
 * have answered, and a device that stays behind gets an envelope with the door alone. */
#ifndef FEATURES_SENSORS_HOME_H
#define FEATURES_SENSORS_HOME_H

#include "features/sensors/device.h"

/* Records that the device is at its resident's present address. */
void sensor_home_set(struct application *a, const char *device);
/* Records that the device has no resident, and that this op's envelope holds its address. */
void sensor_home_set_door(struct application *a, const struct sensor_device *device);
/* Has the envelope of the op `entry` erased, unless something else needs it. */
void sensor_home_release(struct application *a, int64_t entry);
/* Handles the erasure of a resident. The devices keep their buildings, so that a smoke alarm still
 * rings. */
void sensor_home_forget(struct application *a, const char *person);

/* The feature's `vet` hook, and a part of its `attend` hook. */
void sensor_home_record_rules(struct application *a);
void sensor_home_follow(struct application *a);

#endif
