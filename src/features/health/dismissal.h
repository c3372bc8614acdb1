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

/* Returns the key of a finding, or NULL if it cannot be dismissed. */
const char *dismissal_make_key(const struct health_finding *finding, struct arena *arena);
/* Returns all dismissals as {KEY: {STATION: true}}, which the caller owns. */
struct json_t *dismissal_read_all(struct store *store);
/* Returns the parts beyond the hub's own that must be judged to see dismissed warnings end. */
unsigned dismissal_find_parts(struct store *store);
/* In a batch, with the findings of all stations. A warning that comes back is then shown again. */
void dismissal_forget_ended(struct store *store, const struct health *health);

#endif
