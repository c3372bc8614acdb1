/* Messages about the hub's health: one when a trouble has lasted for a while, one when it has
 * ended, and one after an outage. The table meta remembers what has been said, so that a restart or
 * another hub does not repeat it. All of this runs on the writer's thread, in a batch. */
#ifndef FEATURES_HEALTH_REPORT_H
#define FEATURES_HEALTH_REPORT_H

#include "features/health/health.h"

enum {
    HEALTH_LOOK_EVERY_S = MINUTE_S,
    /* A trouble must last this long before it is reported, and be gone this long before its end
     * is. */
    HEALTH_SETTLE_S = 2 * MINUTE_S,
    HEALTH_OUTAGE_MIN_S = 5 * MINUTE_S,
};

/* Sends the health messages that are due. `health` holds the findings of all checks. `was_away`
 * says that the hub has just started, or has failed to write to its database since this function
 * last ran. Only then is a gap between two runs an outage, and not a corrected clock. */
void health_report(struct store *store, const struct health *health, bool was_away);
/* Records that the hub works now. An outage is counted from the last call of this function, which
 * health_report also calls. */
void health_note_alive(struct store *store, instant now);

#endif
