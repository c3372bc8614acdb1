/* Warns of content that a station's weekly hours cannot honour: time limits promised in plain
 * hours, and events while the door is shut. */
#ifndef CORE_CONTENT_CATALOGUE_UNKEPT_H
#define CORE_CONTENT_CATALOGUE_UNKEPT_H

#include "core/content/catalogue/catalogue.h"

/* Returns a sentence about the form's first such promise in an ordinary week, or NULL. A danger to
 * life is left out: it raises an alarm at every hour, and nobody should be advised to soften it. */
const char *unkept_say(const struct catalogue *catalogue, const struct station *station,
                       const struct request_kind *kind, instant now, enum lang lang,
                       struct arena *arena);
/* Returns the start of the first session within a year during which the door is not open all the
 * time, or 0. A closure has already decided about its own sessions. */
instant unkept_find_session(const struct catalogue *catalogue, const struct station *station,
                            const struct bookable *times, instant now);
/* Whether the station's door is shut for a part of that time, up to midnight. */
bool unkept_is_shut(const struct catalogue *catalogue, const char *station, instant from,
                    instant until);

#endif
