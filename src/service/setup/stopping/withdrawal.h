/* Takes out of a copy whatever only leads to objects that were removed from it: tiles, links on
 * pages, choices of forms, and the objects that mean nothing alone. */
#ifndef SERVICE_SETUP_STOPPING_WITHDRAWAL_H
#define SERVICE_SETUP_STOPPING_WITHDRAWAL_H

#include "service/setup/installer.h"

/* An object that cannot do without a removed one. */
struct dependency {
    const char *holder; /* KIND/ID */
    const char *target; /* an id */
    struct dependency *next;
};

/* The installer has begun on the content from which `after` was made by removing objects. `before`
 * is the station's content so far; all that differs from it is checked. Returns what could not be
 * taken out, in the examples' arena. */
const struct dependency *withdrawal_follow(const struct installer *full, const json_t *before,
                                           json_t *after);
/* Removes the tiles that lead nowhere now. It also removes those that `before` does not have if
 * their home screen is too full, and appends them to `left_out`. */
void withdrawal_fit_tiles(const struct installer *full, const json_t *before, json_t *after,
                          json_t *left_out);

#endif
