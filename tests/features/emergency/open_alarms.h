#ifndef TESTS_FEATURES_EMERGENCY_OPEN_ALARMS_H
#define TESTS_FEATURES_EMERGENCY_OPEN_ALARMS_H

#include "base/arena.h"
#include "base/scope.h"
#include "features/emergency/alarm.h"

/* Copies the station's newest open alarms, at most `max`, and returns how many it copied. */
static inline size_t open_alarms_copy(struct store *store, const char *station, struct alarm *out,
                                      size_t max)
{
    SCOPED_ARENA arena = {};
    struct alarm *all = nullptr;
    size_t n = alarm_list_all(store, station, 0, &arena, &all), copied = 0;
    for (; copied < n && copied < max; copied++) {
        out[copied] = all[copied];
    }
    return copied;
}

#endif
