/* Finds the sessions and dated duties that new content puts into a closure, which would cancel
 * them. */
#ifndef CORE_CONTENT_CATALOGUE_SWALLOWED_H
#define CORE_CONTENT_CATALOGUE_SWALLOWED_H

#include "core/content/catalogue/catalogue.h"

struct swallowed {
    struct text name;
    instant at, last; /* the first and the last time in the closure */
    bool is_duty;
    bool is_regular; /* The event repeats, and nobody has chosen a day of the closure for it. */
    const struct notice *closure;
    const struct swallowed *next;
};

/* Lists each such event and duty once for each coming closure. `before` is NULL for
 * content files, of which only the duties and the moved sessions are listed. */
const struct swallowed *swallowed_list(const struct catalogue *before,
                                       const struct catalogue *after, const char *station,
                                       instant now, struct arena *arena);
const char *swallowed_say(const struct swallowed *one, enum lang lang, struct arena *arena);

#endif
