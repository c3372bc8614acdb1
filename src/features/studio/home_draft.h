/* Decides which menus and pages belong to the editor of the kiosk's home screen. Private to
 * studio/. */
#ifndef FEATURES_STUDIO_HOME_DRAFT_H
#define FEATURES_STUDIO_HOME_DRAFT_H

#include "features/studio/maker.h"

/* Returns whether `thing` is a regular home screen menu or today's seasonal menu, or part of one.
 * Always false in the content editor at a kiosk. */
bool home_has_menu(const struct studio *studio, const struct thing *thing);
/* Returns the path of the page that shows this menu or tile: the home screen editor if the staff
 * member has come from there, or else the page `tiles`, which serves kiosks, seasonal menus and
 * links from earlier releases. */
const char *home_path(const struct studio *studio, const struct thing *tile, struct arena *arena);

#endif
