/* Lists the sessions at which people checked in, but for which nobody wrote an activity record
 * (活动记录). The figures count them by their check-ins. A record replaces that count, and so does
 * an imported event of the same activity or its occasion on that day. A record that was dropped or
 * skipped does not. Hub only. */
#ifndef FEATURES_TEAMS_UNRECORDED_H
#define FEATURES_TEAMS_UNRECORDED_H

#include "features/teams/recap.h"

struct unrecorded {
    const char *event;
    day_number day;
    int64_t came;
};

/* Lists those of one activity from the day `first` to the day `last`; returns how many. */
size_t unrecorded_list(struct store *store, const char *station, const char *programme,
                       day_number first, day_number last, struct arena *arena,
                       struct unrecorded **out);
/* Finds one of this station's by its id. False: it has no check-ins, or it has a record. */
bool unrecorded_find(struct store *store, const char *station, const char *event,
                     struct arena *arena, struct unrecorded *out);

#endif
