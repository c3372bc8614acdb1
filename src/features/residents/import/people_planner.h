/* What the steps of people_plan share. Private to this folder. */
#ifndef FEATURES_RESIDENTS_IMPORT_PEOPLE_PLANNER_H
#define FEATURES_RESIDENTS_IMPORT_PEOPLE_PLANNER_H

#include "features/residents/import/corrections.h"
#include "features/residents/import/departed.h"
#include "features/residents/import/import_entry.h"
#include "features/residents/import/left_out.h"

/* The state of one import. Its hash tables find people by key, so that no row is compared with
 * everybody. */
struct people_planner {
    struct import *import;
    struct import_entry *file;
    size_t n;
    struct lookup in_file, in_register;
    /* This table lists residents by address, so that a new resident joins the household there. */
    struct lookup homes;
    struct lookup namesakes; /* living residents, by name alone */
    struct departed departed;
    struct left_out left_out;
    /* The buildings of erased residents for whom some of the identifying hashes are missing. */
    struct lookup gone;
    struct corrections corrections;
    /* The register's duplicate entries that staff have merged into other entries. */
    struct lookup merged;
    /* By resident id, short hashes of the details that the resident had before corrections or
     * merges. */
    struct lookup former;
    /* Residents who are not erased, by the short hash of a former name and building. */
    struct lookup renamed;
    struct quick_reader reader;
    const struct op_id *new_households;
    struct arena arena, scratch;
};

#endif
