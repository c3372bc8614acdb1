/* Where the files of an installed hub are. They are found from the place of this program, so a
 * yizhanctl in a build folder or under another prefix never touches the machine's own hub. */
#ifndef CTL_MACHINE_INSTALLATION_H
#define CTL_MACHINE_INSTALLATION_H

#include <limits.h>

enum { INSTALLATION_ROOT_SIZE = 1024 };

struct installation {
    char root[INSTALLATION_ROOT_SIZE]; /* "" on the running system, else the root folder */
    char db[PATH_MAX], settings[PATH_MAX], content[PATH_MAX], backups[PATH_MAX];
};

/* Finds the files of the installed hub. Returns true if this program is in ROOT/usr/lib/yizhan-hub
 * or ROOT/usr/local/lib/yizhan-hub, and ROOT/etc/yizhan/hub.conf exists. */
bool installation_find(struct installation *out);

#endif
