/* Lists the shipped example objects that a station's programmes would install if the station added
 * those programmes today. */
#ifndef SERVICE_UPDATES_BROUGHT_H
#define SERVICE_UPDATES_BROUGHT_H

#include "service/setup/installer.h"

/* Lists the shipped examples that the station lacks although its programmes would install them
 * today. That includes examples whose `with` key ties them to an object that the station has. */
struct need *brought_list_missing(const struct installer *installer);

#endif
