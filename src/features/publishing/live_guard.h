/* Refuses the removal of content on which something still depends: the kind of care of an open care
 * alert, the letter of a queue in which people wait, and the emergency type of an open fire alarm.
 * These functions ask the features about a publication through their `judge_load` hook
 * (core/domain/mechanism.h). Only the hub knows enough, so a kiosk never objects. */
#ifndef FEATURES_PUBLISHING_LIVE_GUARD_H
#define FEATURES_PUBLISHING_LIVE_GUARD_H

#include "core/content/diff/edit.h"
#include "core/store/store.h"

/* Returns why these edits may not take effect now, or REASON_NONE. */
enum reason live_guard_judge(struct store *store, const json_t *edits, instant now);
/* Like live_guard_judge, for a caller that already has all stations' content with these edits
 * applied. */
enum reason live_guard_judge_content(struct store *store, const json_t *edits, const json_t *after,
                                     instant now);
/* Like live_guard_judge, for a stored publication's end (with `ends`) or else its beginning. */
enum reason live_guard_judge_turn(struct store *store, const char *id, bool ends, instant now);

#endif
