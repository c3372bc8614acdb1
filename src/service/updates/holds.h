/* Finds the content updates that could undo a change scheduled for later publication, or make the
 * API refuse requests that another system has been sending. Such updates are held back until that
 * reason is gone, or until the manager accepts them one by one. */
#ifndef SERVICE_UPDATES_HOLDS_H
#define SERVICE_UPDATES_HOLDS_H

#include "service/updates/updates.h"

/* Finds the objects whose update could undo a scheduled content change or break another system's
 * API calls. Sets each one's `hold` to a sentence that names that change or system, and sets
 * `is_held` of its update. */
void holds_find(struct updates *updates, struct store *store);
/* Returns whether every submission that the API accepts for the old version of a form (`was`) is
 * sure to be accepted for the new version (`now`). */
bool holds_keeps_answers(const json_t *was, const json_t *now);

#endif
