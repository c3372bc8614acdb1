/* Finds a chain that has lost its line breaks, as in "1.NAME 2.NAME 3.NAME". Pure. */
#ifndef FEATURES_SIGNUPS_RUN_ON_H
#define FEATURES_SIGNUPS_RUN_ON_H

#include "base/arena.h"

/* Returns the text with a line break before each number of such a chain. A line stays whole if one
 * of its numbers could mean something else. Wide signs must be ASCII already. */
char *signup_break_run_on(const char *text, struct arena *arena);

#endif
