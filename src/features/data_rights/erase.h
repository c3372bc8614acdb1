/* Erasure on request. The hub first makes the ops that end whatever is open (fate.h, devices.h),
 * then an `erase` for each envelope, and last this op, which is the record of it all:
 *
 *   person_erase  by station path records [person] [drafts [[member, form]…]]
 *
 * `records` is their number. No later op may name the resident `person`, and the envelope of one
 * that was still on its way is erased as it arrives. The drafts are deleted. */
#ifndef FEATURES_DATA_RIGHTS_ERASE_H
#define FEATURES_DATA_RIGHTS_ERASE_H

#include "features/data_rights/records.h"

/* Appends the plan that rights_erase takes: the records chosen for erasure, as text that holds
 * nothing personal. */
void rights_put_plan(const struct rights_found *found, struct buf *out);

struct rights_erased {
    size_t records;
    /* how many of the erased records stay open, because the op that ends them was refused */
    size_t unended;
};

/* Erases the records in `plan`. Call it inside a batch of the hub's writer, after checking the
 * member's right. Returns ERR_CONFLICT and does nothing if a record cannot be erased yet, or if the
 * effect of erasing it has changed since the plan was made. */
enum status rights_erase(struct store *store, const char *by, const char *station, const char *plan,
                         struct rights_erased *out) MUST_CHECK;

#endif
