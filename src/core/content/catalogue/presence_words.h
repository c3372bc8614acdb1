/* Says whether somebody is at the station now, in the same words on a kiosk and on a phone. Pure.
 */
#ifndef CORE_CONTENT_CATALOGUE_PRESENCE_WORDS_H
#define CORE_CONTENT_CATALOGUE_PRESENCE_WORDS_H

#include "core/content/catalogue/presence.h"

struct presence_words {
    bool is_there;
    const char *title;
    const char *line; /* says when staff are back, or is NULL */
};
struct presence_words presence_say_now(const struct catalogue *catalogue,
                                       const struct station *station, instant now, enum lang lang,
                                       struct arena *arena);

/* Returns when the door opens again after the closure, or when staff are back if it stays open.
 * Holidays and further closures count. Returns 0 if presence_find_change does not see that far. */
instant presence_find_return(const struct catalogue *catalogue, const struct station *station,
                             const struct closure *closure);
/* Returns a sentence on when the door opens or staff are back after the closure, or NULL. */
const char *presence_say_return(const struct catalogue *catalogue, const struct station *station,
                                const struct closure *closure, enum lang lang, struct arena *arena);
/* Returns the body of a closure's notice: the sentence on when staff are back, and then the text
 * that staff have added. It may be "". The day on which staff are back is computed here and not
 * stored in the notice, because the hours may change. */
const char *presence_say_closure(const struct catalogue *catalogue, const struct notice *notice,
                                 enum lang lang, struct arena *arena);

#endif
