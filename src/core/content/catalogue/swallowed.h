/* Finds the sessions and dated duties that new content puts into a closure, which would cancel
 * them. */
#ifndef CORE_CONTENT_CATALOGUE_SWALLOWED_H
#define CORE_CONTENT_CATALOGUE_SWALLOWED_H

#include "core/content/catalogue/catalogue.h"

struct swallowed {
    struct text name;
    instant at;
    bool is_duty;
    const struct notice *closure;
    const struct swallowed *next;
};

/* Lists the first such time of each event and duty in each coming closure. `before` is NULL for
 * content files, of which only the duties and the moved sessions are listed. */
const struct swallowed *swallowed_list(const struct catalogue *before,
                                       const struct catalogue *after, const char *station,
                                       instant now, struct arena *arena);
const char *swallowed_say(const struct swallowed *one, enum lang lang, struct arena *arena);

#endif
