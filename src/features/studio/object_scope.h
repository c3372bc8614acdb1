/* Decides whether a change of a shared form applies to the draft's station or to all stations.
 * objects_put and objects_retire affect only the draft's station (core/content/diff/shared.h),
 * unless the change sets is_shared. */
#ifndef FEATURES_STUDIO_OBJECT_SCOPE_H
#define FEATURES_STUDIO_OBJECT_SCOPE_H

#include "features/studio/objects.h"

/* Returns whether this is a published shared form of which the station can make its own version. If
 * the hub has only one station, that station edits the shared form directly, unless it has declined
 * or replaced the form. */
bool objects_can_split(const struct studio *studio, enum content_kind kind, const char *id);
bool objects_may_edit_everywhere(const struct studio *studio);

/* Like objects_try_retire and objects_retire, but a shared form is removed at every station. */
struct object_retirement objects_try_retire_everywhere(const struct studio *studio,
                                                       enum content_kind kind, const char *id,
                                                       enum lang lang, struct arena *arena);
struct object_retirement objects_retire_everywhere(struct studio *studio, enum content_kind kind,
                                                   const char *id, enum lang lang,
                                                   struct arena *arena);

#endif
