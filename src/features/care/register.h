/* Keeps the register's state of a resident in step with the entries of her care file. The statement
 * about the latest moment counts, in whichever order the hub hears of them. */
#ifndef FEATURES_CARE_REGISTER_H
#define FEATURES_CARE_REGISTER_H

#include "features/care/file.h"

/* The op has added an entry that says where she is, and that was made at `at`. */
void care_register_tell(struct application *a, const struct person *person, instant at);
/* Hub: works the state out again, after an entry was taken back or restored. */
void care_register_restore(struct application *a, const struct person *person);
/* Whether the entry with this id says where she is. */
bool care_register_hears(struct store *store, const char *entry);
/* Whether the entry may have changed the register, or have kept another entry from changing it. */
bool care_register_depends_on(struct store *store, const struct person *person, const char *entry);
/* An op of the register that arrives late does not overrule the entries made since. */
void care_register_follow(struct application *a);

#endif
