/* Undoes the damage that people and chat apps do to the hub's links: changed case, appended
 * punctuation, words, slashes or tracking parameters, a line break inside a code, or double
 * percent-encoding. A link's code is only cleaned here, and is verified afterwards. The functions
 * are pure. */
#ifndef HUB_ROUTE_PASSED_LINK_H
#define HUB_ROUTE_PASSED_LINK_H

#include "base/arena.h"

/* Repairs a decoded path. Returns an equal text if it needs no repair or is not one of the hub's
 * links. Repairing the result again changes nothing. */
const char *passed_link_repair_path(struct arena *arena, const char *path);
/* Repairs one parameter of the query in place, if it is one that links carry. */
void passed_link_repair_parameter(struct arena *arena, const char **name, const char **value);

#endif
