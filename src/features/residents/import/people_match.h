/* Finds the registered resident whom each entry of an imported file describes. Private to this
 * folder. */
#ifndef FEATURES_RESIDENTS_IMPORT_PEOPLE_MATCH_H
#define FEATURES_RESIDENTS_IMPORT_PEOPLE_MATCH_H

#include "features/residents/import/people_planner.h"

/* Fills the planner's lookups with the residents who may concern an entry of `p->file`. */
void people_match_read_register(struct people_planner *p);
/* Matches the imported people with registered residents, trying the most reliable tests first. Two
 * rows that differ only in the phone number are reported as a duplicate, unless the register has
 * two such people with those phone numbers. */
void people_match_rows(struct people_planner *p);

/* The functions below take an entry of the file that has no match. */

/* Returns a resident at the entry's address whose name the entry may misspell, or NULL. */
const struct import_entry *people_match_find_misspelt(const struct people_planner *p,
                                                      const struct import_entry *one);
/* Returns a resident with the entry's name who matches no other row and may have moved, or NULL.
 * Another birth date or sex rules that out, but another phone number does not. */
const struct import_entry *people_match_find_namesake(const struct people_planner *p,
                                                      const struct import_entry *one);
/* Returns whether a resident of the entry's building formerly had the entry's name. */
bool people_match_is_former_name(const struct people_planner *p, const struct import_entry *one);

#endif
