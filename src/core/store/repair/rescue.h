/* Fills a new kiosk database from the spare file, a second copy of the unsent ops, and from
 * whatever can be read of the damaged database. */
#ifndef CORE_STORE_REPAIR_RESCUE_H
#define CORE_STORE_REPAIR_RESCUE_H

#include "core/store/database/spare.h"

/* Fills the empty store `fresh` from the spare file and the database at `old_path`, which may be
 * unreadable or missing. `key` is the kiosk's public key. An error means that `fresh` could not be
 * written. */
enum status rescue_store(struct store *fresh, const char *old_path,
                         const struct spare_contents *spare,
                         const unsigned char key[HASH_SIZE]) MUST_CHECK;
/* Replaces the content editor's unpublished edits with those of the database at `path`, which may
 * have a newer schema. If they cannot be read, the store keeps its own. */
void rescue_drafts(struct store *store, const char *path);

#endif
