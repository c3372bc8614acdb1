/* Lists the sessions at which people checked in, but for which nobody wrote an activity record
 * (活动记录). The figures count such sessions by their check-ins. A record replaces that count, and
 * so does an imported event of the same activity or its occasion on that day. A record that was
 * dropped or skipped does not replace it. Hub only. */
#ifndef FEATURES_TEAMS_UNRECORDED_H
#define FEATURES_TEAMS_UNRECORDED_H

#include "features/teams/recap.h"

struct unrecorded {
    const char *event;
    day_number day;
    int64_t came;
};

/* Lists one activity's sessions that lack a record, from the day `first` to the day `last`, and
 * returns their number. */
size_t unrecorded_list(struct store *store, const char *station, const char *programme,
                       day_number first, day_number last, struct arena *arena,
                       struct unrecorded **out);
/* Finds one of this station's unrecorded sessions by its id. Returns false if the session has no
 * check-ins or already has a record. */
bool unrecorded_find(struct store *store, const char *station, const char *event,
                     struct arena *arena, struct unrecorded *out);

#endif
