/* A search lists results with one name only once, unless they are different activities. */
#ifndef CORE_CONTENT_CATALOGUE_NAMESAKES_H
#define CORE_CONTENT_CATALOGUE_NAMESAKES_H

#include "core/content/catalogue/catalogue.h"

/* Whether both objects are activities or lead to one, and not to the same. */
bool namesakes_differ(const struct catalogue *catalogue, enum content_kind kind, const char *id,
                      enum content_kind other_kind, const char *other_id);
/* If the station has another activity of this one's name, returns this one's next start, by which
 * visitors can tell them apart. Otherwise returns 0. */
instant namesakes_find_start(const struct catalogue *catalogue, const char *station, const char *id,
                             instant now);

#endif
