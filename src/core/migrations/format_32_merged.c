#include "core/migrations/migrations.h"

/* features/duplicates/merged.h and reclassify.h. */
const char format_32_merged[] =
    /* Hub: the ticket of the request that this one follows, or ''. */
    "ALTER TABLE request ADD COLUMN merged_into TEXT NOT NULL DEFAULT '';"
    "CREATE INDEX request_merged ON request(merged_into) WHERE merged_into <> '';"
    /* The kind whose form was filled in, or '' if the kind was never changed. */
    "ALTER TABLE request ADD COLUMN first_kind TEXT NOT NULL DEFAULT '';";
