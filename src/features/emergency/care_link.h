/* The ops by which the hub keeps a resident's care case in step with the alarms about that resident
 * ("whistles") and with emergency responses. */
#ifndef FEATURES_EMERGENCY_CARE_LINK_H
#define FEATURES_EMERGENCY_CARE_LINK_H

#include "core/store/mechanism.h"

/* The key of both timers is the id of the alarm about the resident. */
#define CARE_LINK_DUE "care_taking"
#define CARE_LINK_UNDO_DUE "care_undoing"

/* A member who takes a resident's care case also takes the alarm about that resident, and the other
 * way round. Undoing the care entry releases both. */
void care_link_hear(struct application *a);
void care_link_share_taking(struct store *store, const struct due_row *due, instant now);
void care_link_drop_taking(struct store *store, const struct due_row *due, instant now);
/* Adds the missing care entry for each resident who was marked 没联系上 (not reached) in an
 * emergency response that is running, or within the last day. The entry is missing if an earlier
 * release recorded the result, or a restored hub lacked the care file. */
void care_link_adopt_checks(struct store *store, instant now);

#endif
