/* Finds the bundled copy of a system file. The self-contained package keeps its copies of Debian's
 * files in the folder `bundled` beside the program, each under its usual path. No other
 * installation has that folder. From any thread. */
#ifndef BASE_BUNDLED_H
#define BASE_BUNDLED_H

#include <limits.h>

/* Returns `room` with the copy of the file or folder at this absolute path. Returns `path` itself
 * if there is no copy. */
const char *bundled_find(const char *path, char room[PATH_MAX]);
/* Whether this entry of the environment, NAME=VALUE, points into the folder. Such a variable is
 * meant for the bundled libraries, and would mislead a program that uses the system's own. */
bool bundled_owns_variable(const char *entry);

#endif
