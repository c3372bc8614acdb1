/* Warnings that a manager has dismissed. Only the start page leaves them out. A dismissal holds for
 * the managers of the same station, or for those of all stations, until the warning ends or
 * changes. Hub only.
 *
 *   warning_dismiss, warning_restore   {"warning": KEY, "station": ID or "", "says": TEXT, "by":
 * ID}
 */
#ifndef FEATURES_HEALTH_DISMISSAL_H
#define FEATURES_HEALTH_DISMISSAL_H

#include "features/health/health.h"

struct json_t;

/* Returns the key under which a manager's dismissal of this health finding is stored, or NULL if it
 * cannot be dismissed. */
const char *dismissal_make_key(const struct health_finding *finding, struct arena *arena);
/* Returns all dismissals as {KEY: {STATION: true}}, which the caller owns. */
struct json_t *dismissal_read_all(struct store *store);
/* Returns which groups of checks (enum health_part), beyond the hub's own, must run to notice that
 * a dismissed warning has ended. */
unsigned dismissal_find_parts(struct store *store);
/* Forgets the dismissals of warnings that have ended, so that a warning that comes back is shown
 * again. Call it in a batch, with the findings of all stations. */
void dismissal_forget_ended(struct store *store, const struct health *health);

#endif
