/* Refuses the removal of content on which something still depends: the kind of care of an open
 * alert, the letter of a queue in which people wait, and the event of an open fire alarm. Features
 * say so with `judge_load` (core/domain/mechanism.h). These functions ask them about publications.
 * Only the hub knows enough, so a kiosk never objects. */
#ifndef FEATURES_PUBLISHING_LIVE_GUARD_H
#define FEATURES_PUBLISHING_LIVE_GUARD_H

#include "core/content/diff/edit.h"
#include "core/store/store.h"

/* Returns why these edits may not take effect now, or REASON_NONE. */
enum reason live_guard_judge(struct store *store, const json_t *edits, instant now);
/* The same if the caller already has all stations' content with these edits. */
enum reason live_guard_judge_content(struct store *store, const json_t *edits, const json_t *after,
                                     instant now);
/* The same for the next step of a stored publication: its end, or else its beginning. */
enum reason live_guard_judge_turn(struct store *store, const char *id, bool ends, instant now);

#endif
