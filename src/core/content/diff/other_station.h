/* Tells which content edits can be repeated for another station. edits_for_station (edit.h) builds
 * the repeated edits. */
#ifndef CORE_CONTENT_DIFF_OTHER_STATION_H
#define CORE_CONTENT_DIFF_OTHER_STATION_H

#include "core/content/diff/copy.h"

/* Returns whether the edits can be repeated for another station: some of them change one station's
 * objects, and all of those are of a kind that another station can have too. `from` holds the
 * objects that they change. */
bool edits_can_spread(const json_t *edits, const json_t *from);

#endif
