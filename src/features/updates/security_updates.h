/* Tells whether a kiosk that runs from the disk image still gets Debian's security updates. Nobody
 * logs in to such a machine, so nobody would see APT fail. */
#ifndef FEATURES_UPDATES_SECURITY_UPDATES_H
#define FEATURES_UPDATES_SECURITY_UPDATES_H

#include "base/instant.h"

/* Debian signs its list of security updates anew at least once a week. */
enum { SECURITY_UPDATES_OVERDUE_DAYS = 14 };

/* Whether the image names a mirror, and has no list from it that is recent enough. A mirror that
 * answers but is not kept up to date counts too. False on any other machine. `root` is the
 * machine's root folder, which is "" for the running system. */
bool security_updates_are_overdue(const char *root, instant now);

#endif
