/* Finds out whether an older release has worked on what this one stored, and mends the database if
 * so (core/store/ops/mending.h). */
#ifndef SERVICE_ENGINE_GOING_FORWARD_H
#define SERVICE_ENGINE_GOING_FORWARD_H

#include "core/store/store.h"

/* Call it outside a batch when the hub starts, before feed_renewal_begin. If mending fails, the hub
 * must still serve alarms: the log and `doctor` then say so, and the next start tries again. If the
 * hub is killed meanwhile, the next start serves at once, and the one after it tries again. */
enum status going_forward_mend(struct store *store) MUST_CHECK;
/* Call it outside a batch on the copy that will replace the database `db`, before
 * notification_note_restore. A restore by the newest release is no reason to mend. */
enum status going_forward_note_restore(struct store *store, const char *db, instant now) MUST_CHECK;
/* Whether the last attempt to mend has failed. */
bool going_forward_is_pending(struct store *store);

#endif
