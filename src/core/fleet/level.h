/* The protocol version, called the level: one number for all that kiosk and hub send each other.
 * Neither side translates for the other. If the hub is below the kiosk's level, or the kiosk is
 * below the hub's minimum, the kiosk works from a reduced feed. assets/manual/develop.md says when
 * to raise them. */
#ifndef CORE_FLEET_LEVEL_H
#define CORE_FLEET_LEVEL_H

#include "core/store/store.h"

struct json_t;

/* Release 0.9 has level 29. A hub of 0.8 or earlier does not say its level. */
enum { LEVEL_OWN = 30, LEVEL_MINIMUM = 30 };

/* The word of an outdated kiosk's trouble (core/fleet/trouble.h). */
#define TROUBLE_OUTDATED "outdated"

/* Hub: stores the level that the kiosk has reported. */
enum status level_keep(struct store *store, const char *kiosk, int64_t level) MUST_CHECK;
/* Hub: whether that level is below the minimum. False if the kiosk has never synced. */
bool level_is_outdated(struct store *store, const char *kiosk);

/* Removes from a page of the feed all rows but those that every release must read alike. */
void level_reduce_rows(struct json_t *rows);

#endif
