/* This is apart from new_activity.c, because the schema's header and the studio's both define
 * `struct place`. */
#ifndef FEATURES_STUDIO_ACTIVITY_KEY_H
#define FEATURES_STUDIO_ACTIVITY_KEY_H

#include "core/content/load/keys.h"

/* Describes an outermost key of an activity, which must exist. */
struct content_key activity_key(const struct mechanism *const *features, const char *name);

#endif
