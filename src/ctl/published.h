/* What staff have published on a screen is in no file until it is exported. */
#ifndef CTL_PUBLISHED_H
#define CTL_PUBLISHED_H

#include <stdio.h>

#include "content/content.h"
#include "store/store.h"

/* One line for each edit since the last load that is in force and would not be with these rows, or
 * has ended and would be again. Returns how many. */
size_t published_print_lost(struct store *store, const struct content_row *rows, size_t n,
                            day_number today, FILE *to);

#endif
