/* The protocol version, called the level: one number for all that kiosk and hub send each other.
 * Neither side translates for the other. If the hub is below the kiosk's level, or the kiosk is
 * below the hub's minimum, the kiosk gets only a subset of the feed's rows.
 * assets/manual/develop.md says when to raise LEVEL_OWN and LEVEL_MINIMUM. */
#ifndef CORE_FLEET_LEVEL_H
#define CORE_FLEET_LEVEL_H

#include "core/store/store.h"

struct json_t;

/* This build's protocol level, and the lowest level that its hub fully serves. Release 0.9 has
 * level 29. A hub of 0.8 or earlier does not report its level. */
enum { LEVEL_OWN = 30, LEVEL_MINIMUM = 30 };

/* The name of the fault (core/fleet/trouble.h) that is reported for a kiosk whose protocol level is
 * too low. */
#define TROUBLE_OUTDATED "outdated"

/* Stores, on the hub, the protocol level that the kiosk has reported. */
enum status level_keep(struct store *store, const char *kiosk, int64_t level) MUST_CHECK;
/* Returns, on the hub, whether the kiosk's protocol level is below the minimum. False if the kiosk
 * has never synced. */
bool level_is_outdated(struct store *store, const char *kiosk);

/* Removes from a page of the feed all rows except those that every release can read, for a kiosk
 * whose protocol level does not match. */
void level_reduce_rows(struct json_t *rows);

#endif
