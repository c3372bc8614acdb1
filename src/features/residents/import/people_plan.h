/* Compares the people whom a file lists with the register, and plans the ops that follow. */
#ifndef FEATURES_RESIDENTS_IMPORT_PEOPLE_PLAN_H
#define FEATURES_RESIDENTS_IMPORT_PEOPLE_PLAN_H

#include "features/residents/import/sheet.h"
#include "features/residents/people.h"

/* A person with a name and a building, as one row gives them. A row can list several people. */
struct listed_person {
    const struct estate *estate;
    int32_t building;
    struct person_details details;
    const struct sheet_row *row;
    int name_column;   /* the column of the name, for row_place and row_mistake */
    const char *doubt; /* names a cell of the row that should be checked, or is NULL */
};

/* `listed` holds the people of all sheets, in the order of the file. */
void people_plan(struct import *import, const struct listed_person *listed, size_t n);

#endif
