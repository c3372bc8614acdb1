/* Lists the examples that a station's programmes would bring if it started them today. */
#ifndef SERVICE_UPDATES_BROUGHT_H
#define SERVICE_UPDATES_BROUGHT_H

#include "service/setup/installer.h"

/* Lists those that the station lacks: what its programmes take, and what comes `with` its objects.
 */
struct need *brought_list_missing(const struct installer *installer);

#endif
