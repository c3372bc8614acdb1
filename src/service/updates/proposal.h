/* Applies chosen content updates to a copy of a station's content, ready to be published at once.
 * The copy includes the records of which updates were taken (service/setup/origin.h), so undoing
 * the publication makes the updates available again. */
#ifndef SERVICE_UPDATES_PROPOSAL_H
#define SERVICE_UPDATES_PROPOSAL_H

#include "service/updates/updates.h"

/* Chooses the objects to update by setting their `step`: those of the update `only`, or if it is
 * NULL, those of all updates that are neither declined nor held back. An urgent update is chosen
 * alone. Objects that a chosen one needs are chosen too, and a change that would still make the
 * content invalid gets an `obstacle`. Call this only once for each `updates`. */
void proposal_choose(struct updates *updates, const struct update *only, bool may_edit_shared);
/* Returns the value that the changed key will have, given the manager's choice between the
 * station's value and the shipped one. */
const json_t *proposal_find_value(const struct updates *updates,
                                  const struct update_change *change);
bool proposal_changes_promise(const struct updates *updates);

/* Both functions return a copy of the station's content, which the caller owns. proposal_make
 * applies and records the chosen updates in it, and proposal_decline records that `update` was
 * declined. */
json_t *proposal_make(const struct updates *updates);
json_t *proposal_decline(const struct updates *updates, const struct update *update);

#endif
