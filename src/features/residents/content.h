/* The content of the register of residents. The rules of catalogue.h hold. */
#ifndef FEATURES_RESIDENTS_CONTENT_H
#define FEATURES_RESIDENTS_CONTENT_H

#include "core/content/catalogue/catalogue.h"
#include "core/content/catalogue/ever.h"

/* A category of need in the register of residents, such as living alone
 * (features/residents/people.h). */
struct hardship {
    const char *id, *station;
    struct text name, line;
    /* other names for the class in government offices' tables, separated by spaces */
    struct text found_by;
    bool is_in_public; /* whether public screens may show how many residents are in the class */
};

CATALOGUE_LIST(catalogue_hardships, struct hardship, CONTENT_HARDSHIP)
CATALOGUE_EVER(catalogue_hardship_ever, struct hardship, CONTENT_HARDSHIP)

extern const struct schema residents_schema;
extern const struct catalogue_part residents_catalogue;

#endif
