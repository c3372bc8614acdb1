/* Says whether somebody is at the station now, in the same words on a kiosk and on a phone. Pure.
 */
#ifndef CORE_CONTENT_CATALOGUE_PRESENCE_WORDS_H
#define CORE_CONTENT_CATALOGUE_PRESENCE_WORDS_H

#include "core/content/catalogue/presence.h"

struct presence_words {
    bool is_there;
    const char *title;
    const char *line; /* when somebody is back, or NULL */
};
struct presence_words presence_say_now(const struct catalogue *catalogue,
                                       const struct station *station, instant now, enum lang lang,
                                       struct arena *arena);

#endif
