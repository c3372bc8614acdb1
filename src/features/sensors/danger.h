/* Tells the kind of danger behind a sensor's alarm, such as fire or gas, for responders and people
 * nearby. */
#ifndef FEATURES_SENSORS_DANGER_H
#define FEATURES_SENSORS_DANGER_H

#include "core/pages/ledger.h"
#include "features/emergency/alarm.h"

/* Whether the alarm is for a fire or a gas leak. The catalogue may be NULL. */
bool sensor_alarm_is_fire(const struct catalogue *catalogue, const struct alarm *alarm);
/* Returns whether 119 (fire brigade) is offered before 120 (ambulance). The fire brigade also frees
 * people who are trapped. */
static inline bool sensor_alarm_needs_119(const struct catalogue *catalogue,
                                          const struct alarm *alarm)
{
    return alarm->ticket[0] != '\0' || sensor_alarm_is_fire(catalogue, alarm);
}
/* Whether it is a fire alarm of a detector that is mounted in this station itself. */
bool sensor_alarm_is_inside(const struct catalogue *catalogue, const struct alarm *alarm,
                            const char *station);

/* Refuses new content under which an open fire alarm would no longer be known as one. */
void sensor_judge_load(struct application *a, const struct catalogue *next);

struct sensor_door {
    /* the device's address, with the unit and room if it is a resident's */
    const char *place;
    /* the phone numbers of the resident and of the emergency contact; "" if not known */
    const char *phone, *contact_phone;
};

/* At the hub: finds the address of the device that raised the alarm, and returns false if no
 * attached device did. Without the asker's keys it finds only the building. The caller checks the
 * asker's right, and records that the resident's data was opened. */
bool sensor_alarm_find_door(const struct ledger_asker *asker, const char *alarm,
                            struct arena *arena, struct sensor_door *out);

#endif
