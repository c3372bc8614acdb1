/* A kiosk's side of the hub's copy (copy.h), on the link's thread. The kiosk cannot read the copy.
 * It gets a piece in place of each wait for news, so the copy delays no op and no alarm.
 *
 *   DATA/hub-backup      the copy, to which the journal is appended
 *   DATA/hub-backup.new  the next one, until it is whole */
#ifndef FEATURES_BACKUP_COPIES_HOLDER_H
#define FEATURES_BACKUP_COPIES_HOLDER_H

#include "base/buf.h"
#include "core/store/store.h"

#define BACKUP_HOLDER_FILE "hub-backup"

struct backup_holder;
struct json_t;

/* Opens the kiosk's copy of the hub's backup in the folder `data`. Both arguments must outlive the
 * result. */
struct backup_holder *backup_holder_open(const char *data, const struct env *env);
void backup_holder_close(struct backup_holder *holder);

/* Deletes the kiosk's copy of the hub's backup if the kiosk is retired or needs the disk space, or
 * if the copy has expired. */
void backup_holder_tidy(struct backup_holder *holder, struct store *store, bool is_retired);
/* Appends the field `backup` to a sync request, unless the kiosk has just failed to write its
 * copy. */
void backup_holder_put_report(struct backup_holder *holder, struct buf *out);
/* Handles `offer`, the field `backup` of the hub's sync response, which may carry the next piece of
 * the backup. `offer` may be NULL. */
void backup_holder_take_offer(struct backup_holder *holder, const struct json_t *offer);

#endif
