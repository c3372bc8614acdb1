/* Keeps a resident's state in the register of residents (such as at home, away or in hospital) in
 * step with the entries of the care file. The report about the latest moment counts, in whichever
 * order the reports reach the hub. */
#ifndef FEATURES_CARE_REGISTER_H
#define FEATURES_CARE_REGISTER_H

#include "features/care/file.h"

/* Updates the register after the op has added a care entry, made at `at`, that says where the
 * resident is. */
void care_register_tell(struct application *a, const struct person *person, instant at);
/* Works out the resident's state in the register again, after a care entry was taken back or
 * restored. Hub only. */
void care_register_restore(struct application *a, const struct person *person);
/* Returns whether the care entry with this id says where the resident is. */
bool care_register_hears(struct store *store, const char *entry);
/* Returns whether the care entry may have changed the resident's state in the register, or have
 * kept another entry from changing it. */
bool care_register_depends_on(struct store *store, const struct person *person, const char *entry);
/* Corrects a resident's state after an op that sets it directly in the register has arrived late,
 * so that the op does not overrule the care entries made since. */
void care_register_follow(struct application *a);

#endif
