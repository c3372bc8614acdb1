/* Decides when a station's screens tell everybody to leave. */
#ifndef FEATURES_SENSORS_EVACUATION_H
#define FEATURES_SENSORS_EVACUATION_H

#include "features/emergency/alarm_current.h"

/* Returns the alarm because of which people must leave, or NULL. The catalogue may be NULL. */
const struct alarm *evacuation_find(const struct catalogue *catalogue, struct current_alarms alarms,
                                    const char *station, instant now);
/* Returns the text that says what has been detected, and how to leave the station. */
const char *evacuation_say_how(const struct alarm *alarm, enum lang lang, struct arena *arena);

#endif
