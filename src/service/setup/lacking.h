/* Records the essential facilities that a new rest stop lacks (features/riders/essentials.h). */
#ifndef SERVICE_SETUP_LACKING_H
#define SERVICE_SETUP_LACKING_H

#include "features/riders/essentials.h"
#include "service/setup/examples.h"

struct setup_lacking {
    /* For each essential facility that the station lacks, the nearest other place that has it, or
     * "" if the manager names none. NULL for the others. */
    const char *nearest[ESSENTIAL_COUNT];
};

/* Returns the key of the programme that provides the essential, or "" if this entry of kinds.yaml
 * does not ask about it. */
const char *lacking_find_programme(const struct node *kind, enum essential essential);
/* Checks the manager's text that names the nearest place with a missing facility. Returns what is
 * wrong with it, or NULL. */
const char *lacking_check(const struct examples *examples, const char *nearest, enum lang lang);
/* Adds `lacks` and `nearest` to the keys of a station. */
void lacking_add_keys(const struct setup_lacking *lacking, struct node *keys, struct arena *arena);

#endif
