/* Makes the key `during`, by which a duty or a moved session takes place in spite of closures. */
#ifndef CORE_CONTENT_CATALOGUE_DURING_H
#define CORE_CONTENT_CATALOGUE_DURING_H

#include "core/content/catalogue/station_periods.h"

/* Returns the ids of all of the station's closures in this time. */
struct closure_ids during_list(const struct station *station, instant from, instant until,
                               struct arena *arena);
/* Whether only a closure calls the session off, so that it would take place at another time. */
bool during_is_movable(const struct catalogue *catalogue, const char *session,
                       const struct session_plan *plan);
/* Returns NULL if there are no ids. The caller owns the result. */
struct json_t *during_make_json(struct closure_ids ids);

#endif
