/* The content of the register of residents. The rules of catalogue.h hold. */
#ifndef FEATURES_RESIDENTS_CONTENT_H
#define FEATURES_RESIDENTS_CONTENT_H

#include "core/content/catalogue/catalogue.h"
#include "core/content/catalogue/ever.h"

/* A class of need in the register of residents (features/residents/people.h). */
struct hardship {
    const char *id, *station;
    struct text name, line;
    struct text found_by; /* what else the tables of offices call it, with spaces between */
    bool is_in_public;    /* how many there are may stand on screens for all */
};

CATALOGUE_LIST(catalogue_hardships, struct hardship, CONTENT_HARDSHIP)
CATALOGUE_EVER(catalogue_hardship_ever, struct hardship, CONTENT_HARDSHIP)

extern const struct schema residents_schema;
extern const struct catalogue_part residents_catalogue;

#endif
