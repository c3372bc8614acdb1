/* Finds out whether an older release has run on data that this release stored, and repairs the
 * database if so (core/store/ops/mending.h). */
#ifndef SERVICE_ENGINE_GOING_FORWARD_H
#define SERVICE_ENGINE_GOING_FORWARD_H

#include "core/store/store.h"

/* Repairs the database if an older release has left changes out of it. Call it outside a batch when
 * the hub starts, before feed_renewal_begin. If the repair fails, the hub must still serve alarms:
 * the log and `yizhanctl doctor` then say so, and the next start tries again. If the hub is killed
 * meanwhile, the next start serves at once, and the one after it tries again. */
enum status going_forward_mend(struct store *store) MUST_CHECK;
/* Checks a restore from backup, so that one made by the newest release does not cause a needless
 * repair. Call it outside a batch on the copy that will replace the database `db`, before
 * notification_note_restore. */
enum status going_forward_note_restore(struct store *store, const char *db, instant now) MUST_CHECK;
/* Whether the database still needs the repair, because the last attempt has failed. */
bool going_forward_is_pending(struct store *store);

#endif
