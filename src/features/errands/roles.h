/* What a column of an imported spreadsheet of errands can hold, and the headings that identify it.
 * Private to this folder. */
#ifndef FEATURES_ERRANDS_ROLES_H
#define FEATURES_ERRANDS_ROLES_H

#include "features/errands/list.h"

/* A column holds one of the ERRAND_FIELDS, or one of these. */
enum {
    /* a part of the name, such as 新办 (first application) beside 残疾人证 (disability card) */
    COLUMN_SUBNAME = ERRAND_FIELDS,
    /* one required document in each row; the next three roles describe it */
    COLUMN_PAPER,
    COLUMN_PAPER_FORM,
    COLUMN_PAPER_COPIES,
    COLUMN_PAPER_NEED,
    COLUMN_LEGAL_TAKES, /* the legal time limit, used only where no time is promised */
    COLUMN_OFFICE,
    /* a tick means that the level of government in the heading, such as 社区, handles the errand */
    COLUMN_LEVEL,
    COLUMN_STEPS,
    COLUMN_SERIAL,
    COLUMN_UNIT, /* the unit of the time limit in the column on its left */
    COLUMN_STATUS,
    COLUMN_ID,
    COLUMN_KIND, /* usually the errand's legal category, but sometimes a topic */
    COLUMN_UNUSED,
    COLUMN_UNKNOWN,
};

int errand_role_read(const char *heading, struct arena *arena);
/* Returns the field that a column adds to, or ERRAND_FIELDS. */
int errand_role_find_field(int role);
bool errand_role_describes_paper(int role);
/* Returns whether `word`, as normalised by errand_cell_fold, ends with the column heading of a
 * field other than `field`. */
bool errand_role_ends_text(const char *word, int field);

#endif
