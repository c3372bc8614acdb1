/* Makes one entry of all the rows in which a file lists the same person. Private to this folder. */
#ifndef FEATURES_RESIDENTS_IMPORT_PEOPLE_FILE_H
#define FEATURES_RESIDENTS_IMPORT_PEOPLE_FILE_H

#include "features/residents/import/people_planner.h"

/* Fills `p->file`, and reports the rows that are left out or listed twice. */
void people_file_read(struct people_planner *p, const struct listed_person *listed, size_t n);
/* These two report a mistake in the entry's row: that several people match it equally well, or that
 * it repeats the row of `first`. */
void people_file_tell_unsure(const struct import_entry *one);
void people_file_tell_twice(const struct import_entry *one, const struct import_entry *first);

#endif
