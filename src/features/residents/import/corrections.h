/* Keeps the import of an old spreadsheet from undoing what staff have corrected in the register. A
 * cell that still has a former value yields to the correction, and the user is asked about a cell
 * that has neither the former nor the corrected value. The former values are known only by their
 * short hashes (quick_copy.h). */
#ifndef FEATURES_RESIDENTS_IMPORT_CORRECTIONS_H
#define FEATURES_RESIDENTS_IMPORT_CORRECTIONS_H

#include "features/residents/import/people_plan.h"
#include "features/residents/quick_copy.h"

struct corrections {
    struct import *import;
    const struct copy_key *key;
    const struct lookup *former; /* the result of quick_copy_index_former */
    struct arena *arena;
    /* the residents whose register entry staff typed in, as opposed to importing it; read when
     * first needed */
    struct lookup typed;
};

/* Removes from the imported person `listed` the values that staff have since corrected, with a
 * remark. Returns why the user must decide on the row's other changes to the resident, or NULL. */
const char *corrections_keep(struct corrections *corrections, struct listed_person *listed,
                             const struct person *resident, const struct person_details *stored);

#endif
