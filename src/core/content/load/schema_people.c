/* The part of the schema (schema.c) for the register of residents. */
#include "core/content/load/schema_rules.h"

static const struct rule hardship_rules[] = {
    ID, TEXT("name", REQUIRED, NAME), TEXT("line", OPTIONAL, LINE), FOUND_BY, FLAG("in_public"),
};
SHARED_SHAPE(hardship, "a class of need", NULL, "");
