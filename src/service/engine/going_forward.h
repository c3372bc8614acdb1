/* Finds out whether an older release has worked on what this one stored, and mends the database if
 * so (core/store/ops/mending.h). */
#ifndef SERVICE_ENGINE_GOING_FORWARD_H
#define SERVICE_ENGINE_GOING_FORWARD_H

#include "core/store/store.h"

/* Call it outside a batch when the hub starts, before feed_renewal_begin. If mending fails, the hub
 * must still serve alarms: the log and `doctor` then say so, and the next start tries again. */
enum status going_forward_mend(struct store *store) MUST_CHECK;
/* Whether the last attempt to mend has failed. */
bool going_forward_is_pending(struct store *store);

#endif
