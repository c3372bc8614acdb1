/* Finds the sessions and dated duties that new content puts into a closure, which would cancel
 * them. */
#ifndef CORE_CONTENT_CATALOGUE_CLOSURE_LOSSES_H
#define CORE_CONTENT_CATALOGUE_CLOSURE_LOSSES_H

#include "core/content/catalogue/catalogue.h"

struct closure_loss {
    struct text name;
    instant at, last; /* the first and the last time in the closure */
    bool is_duty;
    bool is_regular; /* The event repeats, and nobody has chosen a day of the closure for it. */
    const struct notice *closure;
    const struct closure_loss *next;
};

/* Lists each such event and duty once for each coming closure. `before` is NULL for
 * content files, of which only the duties and the moved sessions are listed. */
const struct closure_loss *closure_list_losses(const struct catalogue *before,
                                               const struct catalogue *after, const char *station,
                                               instant now, struct arena *arena);
const char *closure_say_loss(const struct closure_loss *one, enum lang lang, struct arena *arena);

#endif
