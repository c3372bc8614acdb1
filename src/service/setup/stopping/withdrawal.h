/* After objects were removed from a copy of the content, this removes whatever only led to them:
 * tiles, links on pages, choices of forms, and objects that mean nothing alone. */
#ifndef SERVICE_SETUP_STOPPING_WITHDRAWAL_H
#define SERVICE_SETUP_STOPPING_WITHDRAWAL_H

#include "service/setup/installer.h"

/* An object that cannot do without a removed one. */
struct dependency {
    const char *holder; /* the object that depends on the removed one, as KIND/ID */
    const char *target; /* the id of the removed object */
    struct dependency *next;
};

/* Removes the references to removed objects from `after`, which was made from the installer's
 * content by removing them. Everything that differs from `before`, the station's current content,
 * is checked. Returns the dependencies that could not be removed, in the examples' arena. */
const struct dependency *withdrawal_follow(const struct installer *full, const json_t *before,
                                           json_t *after);
/* Removes the tiles that lead nowhere now. It also removes those that `before` does not have if
 * their home screen is too full, and appends them to `left_out`. */
void withdrawal_fit_tiles(const struct installer *full, const json_t *before, json_t *after,
                          json_t *left_out);

#endif
