/* A complete search for damage in a database without page checksums, such as a hub's. Beyond
 * SQLite's integrity check it looks inside the rows: texts must be text, JSON must parse, and ops
 * and envelopes must match the hashes that they were stored with. */
#ifndef CORE_STORE_REPAIR_EXAMINE_H
#define CORE_STORE_REPAIR_EXAMINE_H

#include "core/store/disk/damage.h"
#include "core/store/store.h"

/* Searches the database, of any schema version, for damage. ERR_PARSE means damage, which `reason`
 * describes. Any other error means that the search did not finish. */
enum status examine_store(struct store *store, char reason[DAMAGE_REASON_SIZE]) MUST_CHECK;
/* Like examine_store, and then creates or removes the file beside the database that marks it as
 * damaged. */
enum status examine_and_note(struct store *store, char reason[DAMAGE_REASON_SIZE]) MUST_CHECK;
/* Whether the database is small enough to be examined within a few seconds. */
bool examine_is_quick(const char *db_path);

#endif
