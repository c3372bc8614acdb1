#include "core/migrations/migrations.h"

/* The hash of an envelope that the hub has changed. Otherwise it is NULL, and the op has the hash.
 */
const char format_45_envelopes[] =
    "ALTER TABLE envelope ADD COLUMN hash BLOB;"
    /* Earlier releases left requests with a system that had lost its keys. */
    "INSERT INTO due(kind, key, at) SELECT 'release', '', 1"
    " WHERE EXISTS (SELECT 1 FROM request WHERE closed_at IS NULL"
    "  AND owner IN (SELECT name || ' (API)' FROM api_key WHERE revoked_at <> 0))"
    " AND NOT EXISTS (SELECT 1 FROM due WHERE kind = 'release' AND key = '');";
