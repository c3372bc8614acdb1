/* Tells the kind of danger behind a sensor's alarm, such as fire or gas, for responders and people
 * nearby. */
#ifndef FEATURES_SENSORS_DANGER_H
#define FEATURES_SENSORS_DANGER_H

#include "core/pages/ledger.h"
#include "features/emergency/alarm.h"

/* Whether the alarm is for a fire or a gas leak. The catalogue may be NULL. */
bool sensor_alarm_is_fire(const struct catalogue *catalogue, const struct alarm *alarm);
/* Whether 119 is offered before 120. The fire brigade also frees people who are trapped. */
static inline bool sensor_alarm_needs_119(const struct catalogue *catalogue,
                                          const struct alarm *alarm)
{
    return alarm->ticket[0] != '\0' || sensor_alarm_is_fire(catalogue, alarm);
}
/* Whether it is a fire alarm of a detector that is mounted in this station itself. */
bool sensor_alarm_is_inside(const struct catalogue *catalogue, const struct alarm *alarm,
                            const char *station);

/* Refuses a load after which an open fire alarm would no longer be known as one. */
void sensor_judge_load(struct application *a, const struct catalogue *next);

struct sensor_door {
    const char *place;                 /* with the door, if the device is a resident's */
    const char *phone, *contact_phone; /* "": not known */
};

/* Hub: false if no attached device raised the alarm. Without the asker's keys it finds only the
 * building. The caller checks the asker's right, and records that the resident's data was opened.
 */
bool sensor_alarm_find_door(const struct ledger_asker *asker, const char *alarm,
                            struct arena *arena, struct sensor_door *out);

#endif
