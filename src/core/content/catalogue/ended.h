/* Content whose last date has passed. It stays in force, because records refer to it and staff may
 * give it new dates, but no tile and no search leads visitors to it. */
#ifndef CORE_CONTENT_CATALOGUE_ENDED_H
#define CORE_CONTENT_CATALOGUE_ENDED_H

#include "core/content/catalogue/catalogue.h"

/* False for an unknown object, and for a kind that has no last date. */
bool ended_is_object(const struct catalogue *catalogue, enum content_kind kind, const char *id,
                     instant now);
/* Whether the tile leads to one object, and that has ended. */
bool ended_is_target(const struct catalogue *catalogue, const struct menu_item *tile, instant now);

#endif
