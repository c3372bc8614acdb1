/* The menus and pages that belong to the home editor. Private to studio/. */
#ifndef FEATURES_STUDIO_HOME_DRAFT_H
#define FEATURES_STUDIO_HOME_DRAFT_H

#include "features/studio/maker.h"

/* Whether the thing is, or is part of, a usual menu or today's season, and this is no kiosk. */
bool home_has_menu(const struct studio *studio, const struct thing *thing);
/* Returns the path of the page that shows this menu or tile: the home editor if the member has
 * come from there, or else the page `tiles`, which serves kiosks, seasons and released links. */
const char *home_path(const struct studio *studio, const struct thing *tile, struct arena *arena);

#endif
