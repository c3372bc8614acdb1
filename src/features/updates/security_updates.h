/* Tells whether a kiosk that runs from the disk image still gets Debian's security updates. Nobody
 * logs in to such a machine, so nobody would see APT fail. */
#ifndef FEATURES_UPDATES_SECURITY_UPDATES_H
#define FEATURES_UPDATES_SECURITY_UPDATES_H

#include "base/instant.h"

/* After this many days without a new package list, security updates count as overdue. Debian signs
 * its list of security updates anew at least once a week. */
enum { SECURITY_UPDATES_OVERDUE_DAYS = 14 };

/* Returns whether the disk image names an APT mirror but has no recent package list from it. That
 * includes a mirror that answers but is out of date. Always false on a machine that does not run
 * the image. `root` is the machine's root folder, or "" for the running system. */
bool security_updates_are_overdue(const char *root, instant now);

#endif
