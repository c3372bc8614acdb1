/* Warns of content that a station's weekly hours cannot honour: time limits promised in plain
 * hours, and events while the door is shut. */
#ifndef CORE_CONTENT_CATALOGUE_UNKEPT_H
#define CORE_CONTENT_CATALOGUE_UNKEPT_H

#include "core/content/catalogue/catalogue.h"

/* Returns a warning about the form's first time limit that the station cannot keep in an ordinary
 * week, or NULL. A limit for danger to life is left out, because it raises an alarm at every hour
 * and editors must not be advised to soften it. */
const char *unkept_say(const struct catalogue *catalogue, const struct station *station,
                       const struct request_kind *kind, instant now, enum lang lang,
                       struct arena *arena);
/* Returns the start of the first session within a year during which the door is not open all the
 * time, or 0. Sessions during a closure are left out, because the closure already decides whether
 * they take place. */
instant unkept_find_session(const struct catalogue *catalogue, const struct station *station,
                            const struct bookable *times, instant now);
/* Returns whether the station's door is shut at any time between `from` and `until`, looking no
 * further than midnight. */
bool unkept_is_shut(const struct catalogue *catalogue, const char *station, instant from,
                    instant until);

#endif
