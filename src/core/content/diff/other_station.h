/* Says which edits other stations can use. edits_for_station (edit.h) makes their versions. */
#ifndef CORE_CONTENT_DIFF_OTHER_STATION_H
#define CORE_CONTENT_DIFF_OTHER_STATION_H

#include "core/content/diff/copy.h"

/* Whether some of the edits are one station's, and each of those is of a kind that another station
 * can get too. `from` has the objects that they change. */
bool edits_can_spread(const json_t *edits, const json_t *from);

#endif
