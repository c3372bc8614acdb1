/* The shipped content describes an imaginary example station. These functions keep that station's
 * facts, such as its weekdays and time limits, out of the texts and forms that a content update
 * gives to a real station. */
#ifndef SERVICE_UPDATES_FACTS_H
#define SERVICE_UPDATES_FACTS_H

#include "service/updates/base_versions.h"

/* For each outdated form, copies the station's own weekdays and time limits into the version that
 * the form was installed from (`base`) and into today's version (`shipped`), and rewords the
 * sentences that state them. */
void facts_carry(struct base_versions *bases);
/* Returns whether the shipped text under `key` of the object `of` states a fact that is different
 * at this station. The `states` section of updates.yaml says which facts each key states. */
bool facts_contradict(const struct base_versions *bases, const struct installed_copy *of,
                      const char *key);

#endif
