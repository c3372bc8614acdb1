/* The part of the schema (schema.c) for the register of residents. */
#include "core/content/load/schema_rules.h"
#include "features/residents/content.h"

static const struct rule hardship_rules[] = {
    ID, TEXT("name", REQUIRED, NAME), TEXT("line", OPTIONAL, LINE), FOUND_BY, FLAG("in_public"),
};
SHAPE(hardship, "a class of need", nullptr);

static const struct section sections[] = {
    {"hardships", CONTENT_HARDSHIP, SECTION_LIST, SCOPE_ANY, &hardship_shape},
    {0},
};
const struct schema residents_schema = {.sections = sections};
