/* Finds the sessions and dated duties that new content puts into a closure, which would cancel
 * them. */
#ifndef CORE_CONTENT_CATALOGUE_CLOSURE_LOSSES_H
#define CORE_CONTENT_CATALOGUE_CLOSURE_LOSSES_H

#include "core/content/catalogue/catalogue.h"

struct closure_loss {
    struct text name;
    instant at, last; /* the times of the first and the last occurrence that fall in the closure */
    bool is_duty;
    /* True if the event repeats, and staff have not specially chosen a day of the closure for
     * it. */
    bool is_regular;
    const struct notice *closure;
    const struct closure_loss *next;
};

/* Lists the events and duties that a coming closure would cancel, once for each closure. `before`
 * is the previous content. It is NULL when content files are checked, and then only duties and
 * moved sessions are listed. */
const struct closure_loss *closure_list_losses(const struct catalogue *before,
                                               const struct catalogue *after, const char *station,
                                               instant now, struct arena *arena);
const char *closure_say_loss(const struct closure_loss *one, enum lang lang, struct arena *arena);

#endif
