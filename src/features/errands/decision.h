/* What the user decides about one row of a list. She can correct each text, leave the row out, and
 * vouch for a doubtful row. A doubtful row is left out until its doubts are corrected or she has
 * vouched for it.
 *
 * Each decision is one of the list's `answers`. Its name has a digest of the texts that she saw, so
 * it lapses if an answer about a column gives the row other texts. */
#ifndef FEATURES_ERRANDS_DECISION_H
#define FEATURES_ERRANDS_DECISION_H

#include "features/errands/list.h"

const char *errand_row_name_correction(const struct errand_row *row, int field,
                                       struct arena *arena);
const char *errand_row_name_consent(const struct errand_row *row, struct arena *arena);
const char *errand_row_name_refusal(const struct errand_row *row, struct arena *arena);
/* Returns whether the user's answers to the import's questions include one under the key `name`. */
bool errand_list_has_answer(const struct errand_list *list, const char *name);

/* Applies the user's corrections to the row: sets its `fields` and `faults`, and drops the doubts
 * about the corrected texts. */
void errand_row_correct(const struct errand_list *list, struct errand_row *row);
bool errand_row_has_doubt(const struct errand_row *row);
bool errand_row_has_fault(const struct errand_row *row);
/* Returns whether the spreadsheet marks the row's errand as no longer offered, and the user has not
 * chosen to import it anyway. Such a row corresponds to no stored errand. */
bool errand_row_is_void(const struct errand_list *list, const struct errand_row *row);
void errand_row_decide(const struct errand_list *list, struct errand_row *row);

#endif
