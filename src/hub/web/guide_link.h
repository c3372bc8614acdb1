/* Finds the page of the staff guide that explains a given staff page. */
#ifndef HUB_WEB_GUIDE_LINK_H
#define HUB_WEB_GUIDE_LINK_H

#include "hub/web/navigation.h"

/* Returns the URL of the staff guide's page about the page being written, which belongs to the
 * navigation entry `entry`. */
const char *guide_link(const struct turn *turn, enum nav_entry entry);

#endif
