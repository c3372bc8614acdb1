/* Keeps the facts of the example station out of the sentences and forms of an update. */
#ifndef SERVICE_UPDATES_FACTS_H
#define SERVICE_UPDATES_FACTS_H

#include "service/updates/base_versions.h"

/* Gives `base` and `shipped` of each outdated form the station's days and its own time limits, and
 * rewords the sentences that state them. */
void facts_carry(struct base_versions *bases);
/* Whether the shipped text of this key states a fact that is different at the station. */
bool facts_contradict(const struct base_versions *bases, const struct installed_copy *of,
                      const char *key);

#endif
