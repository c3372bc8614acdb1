/* Compares the lines of a pasted sign-up list, and flags those that other lines make doubtful. */
#ifndef FEATURES_SIGNUPS_COMPARISON_H
#define FEATURES_SIGNUPS_COMPARISON_H

#include "features/signups/signup.h"

/* Flags each line that another line makes doubtful, such as one with the same name, and marks the
 * lines that repeat an earlier one. */
void signups_compare(struct signups *list, const char *heading, struct arena *arena);

#endif
