/* Finds the updates that could defeat a scheduled change, or make the API refuse what a system has
 * been sending. They wait until that reason is gone, or until the manager takes them one by one. */
#ifndef SERVICE_UPDATES_HOLDS_H
#define SERVICE_UPDATES_HOLDS_H

#include "service/updates/updates.h"

/* Sets `hold` of such objects to a sentence that names the plan or the system, and `is_held` of
 * their updates. */
void holds_find(struct updates *updates, struct store *store);
/* Whether the API surely accepts for the second form whatever it accepts for the first. */
bool holds_keeps_answers(const json_t *was, const json_t *now);

#endif
