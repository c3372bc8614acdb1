/* Finds the bundled copy of a system file. The self-contained package keeps its copies of Debian's
 * files in the folder `bundled` beside the program, each under its usual path. No other
 * installation has that folder. Any thread may call these functions. */
#ifndef BASE_BUNDLED_H
#define BASE_BUNDLED_H

#include <limits.h>

/* Writes the path of the bundled copy of this absolute path into `room`, and returns `room`.
 * Returns `path` itself if there is no copy. */
const char *bundled_find(const char *path, char room[PATH_MAX]);
/* Returns whether this environment entry, NAME=VALUE, points into the folder of bundled files. Such
 * a variable is meant for the bundled libraries, and would mislead a program that uses the system's
 * own. */
bool bundled_owns_variable(const char *entry);

#endif
