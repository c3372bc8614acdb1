/* The open alarms that a kiosk's screens can show. Alarms that staff never close pile up, and a
 * kiosk reads this list for every screen, so the list leaves them out. */
#ifndef FEATURES_EMERGENCY_ALARM_CURRENT_H
#define FEATURES_EMERGENCY_ALARM_CURRENT_H

#include "features/emergency/alarm.h"

/* How long screens keep showing an open alarm that staff have taken, and a fire alarm that nobody
 * has taken. */
enum { ALARM_TAKEN_SHOWN_S = HOUR_S, ALARM_UNTAKEN_SHOWN_S = DAY_S };

struct current_alarms {
    const struct alarm *all; /* the newest first */
    size_t n;
};

/* Returns the open alarms that screens should show: those younger than ALARM_TAKEN_SHOWN_S or
 * ALARM_UNTAKEN_SHOWN_S, visitors' untaken alarms, and the newest untaken alarm. */
struct current_alarms alarm_list_current(struct store *store, const char *station, instant now,
                                         struct arena *arena);

#endif
