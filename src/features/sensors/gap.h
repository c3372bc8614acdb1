/* A gap is a time whose reports the hub lacks, because it was switched off, could not write, or was
 * restored from a backup. A device or a resident may have been heard in it, so its hours do not
 * count towards a silence. The list of gaps is not made from ops. */
#ifndef FEATURES_SENSORS_GAP_H
#define FEATURES_SENSORS_GAP_H

#include "core/store/mechanism.h"

enum { SENSOR_WATCH_EVERY_S = HOUR_S };

/* Records a gap if the periodic check planned for `planned_at` is hours late, or was planned before
 * a restore. Call it in a batch. */
void sensor_gap_detect(struct store *store, instant planned_at, instant now);
/* Returns the time at which the hub will have been running for `patience_s` seconds since
 * `heard_at`, not counting gaps. A hub that is switched off every night would need days for that,
 * so the result is at most `patience_s` after the first gap. */
instant sensor_gap_find_due(struct store *store, instant heard_at, instant patience_s);

#endif
