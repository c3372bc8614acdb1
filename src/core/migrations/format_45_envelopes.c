#include "core/migrations/migrations.h"

/* The hash of an envelope that the hub has changed. Otherwise it is NULL, and the op has the hash.
 */
const char format_45_envelopes[] = "ALTER TABLE envelope ADD COLUMN hash BLOB;";
