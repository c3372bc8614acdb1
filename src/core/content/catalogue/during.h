/* Builds the content key `during`, which lists the closures during which a duty or a moved session
 * still takes place. */
#ifndef CORE_CONTENT_CATALOGUE_DURING_H
#define CORE_CONTENT_CATALOGUE_DURING_H

#include "core/content/catalogue/station_periods.h"

/* Returns the ids of all of the station's closures between `from` and `until`. */
struct closure_ids during_list(const struct station *station, instant from, instant until,
                               struct arena *arena);
/* Returns whether the session is cancelled only by a closure, so that it would take place if moved
 * to another time. */
bool during_is_movable(const struct catalogue *catalogue, const char *session,
                       const struct session_plan *plan);
/* Returns the closure ids as the JSON value of `during`, or NULL if there are none. The caller owns
 * the result. */
struct json_t *during_make_json(struct closure_ids ids);

#endif
