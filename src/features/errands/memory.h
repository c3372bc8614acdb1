/* Stores the answers that a station's staff gave about the columns of imported spreadsheets. They
 * only preselect answers at the next import, so they are kept as hub settings and not in the log of
 * ops. */
#ifndef FEATURES_ERRANDS_MEMORY_H
#define FEATURES_ERRANDS_MEMORY_H

#include "core/store/store.h"
#include "features/errands/list.h"

/* Returns the station's remembered answers, for a list's `remembered`. The caller owns the
 * result. */
json_t *errand_memory_read(struct store *store, const char *station);
/* Returns those of the user's answers in this import that are to be remembered for the next one.
 * The caller owns the result. */
json_t *errand_memory_gather(const struct errand_list *list);
/* Adds answers from errand_memory_gather to the station's remembered ones, within the caller's
 * batch. */
void errand_memory_add(struct store *store, const char *station, json_t *answers);

#endif
