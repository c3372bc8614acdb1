/* Whether a change of a shared form is for the draft's station or for all. objects_put and
 * objects_retire mean that station alone (core/content/diff/shared.h), unless a change says
 * is_shared. */
#ifndef FEATURES_STUDIO_OBJECT_SCOPE_H
#define FEATURES_STUDIO_OBJECT_SCOPE_H

#include "features/studio/objects.h"

/* Whether this is a published shared form that the station can change for itself. The only station
 * of a hub changes the form itself, unless it has declined or replaced it. */
bool objects_can_split(const struct studio *studio, enum content_kind kind, const char *id);
bool objects_may_edit_everywhere(const struct studio *studio);

/* As objects_try_retire and objects_retire, but a shared form goes at every station. */
struct object_retirement objects_try_retire_everywhere(const struct studio *studio,
                                                       enum content_kind kind, const char *id,
                                                       enum lang lang, struct arena *arena);
struct object_retirement objects_retire_everywhere(struct studio *studio, enum content_kind kind,
                                                   const char *id, enum lang lang,
                                                   struct arena *arena);

#endif
