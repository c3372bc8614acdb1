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

/* Appends the chosen records as text, which holds nothing personal. */
void rights_put_plan(const struct rights_found *found, struct buf *out);

struct rights_erased {
    size_t records;
    size_t unended; /* of these, how many stay open because their ending was refused */
};

/* In a batch of the hub's writer; the caller has checked the right. ERR_CONFLICT: a record cannot
 * be erased yet, or its fate has changed since the plan was made, and nothing was done. */
enum status rights_erase(struct store *store, const char *by, const char *station, const char *plan,
                         struct rights_erased *out) MUST_CHECK;

#endif
