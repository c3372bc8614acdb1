/* Turns updates into content that one publication can carry. The content includes their records
 * (service/setup/origin.h), so taking the publication back offers the updates again. */
#ifndef SERVICE_UPDATES_PROPOSAL_H
#define SERVICE_UPDATES_PROPOSAL_H

#include "service/updates/updates.h"

/* Chooses objects by setting their `step`. They are those of one update, or with NULL of all that
 * are neither declined nor held; an urgent one comes alone. An object brings the others that it
 * needs, and a change that would still cause an error gets an `obstacle`. Call it once for a list.
 */
void proposal_choose(struct updates *updates, const struct update *only, bool may_edit_shared);
/* Returns the value that the change leads to with the manager's choices. */
const json_t *proposal_find_value(const struct updates *updates,
                                  const struct update_change *change);
bool proposal_changes_promise(const struct updates *updates);

/* Both return a copy of the station's content, which the caller owns. */
json_t *proposal_make(const struct updates *updates);
json_t *proposal_decline(const struct updates *updates, const struct update *update);

#endif
