/* Opens a kiosk's database. If it is damaged or missing, a new one is built from the spare and from
 * what can still be read, and the hub supplies the rest. A power cut at any step loses nothing:
 *
 *   1. The new database is built as PATH.building, and the old files are only read.
 *   2. It is renamed to PATH.repaired. From here on, a start continues with step 3.
 *   3. The old database becomes PATH.damaged-1, and its contact keys are overwritten.
 *   4. PATH.repaired becomes PATH.
 *
 * When an update is rolled back, PATH is the copy from before the update, and PATH.undone is what
 * the failed version left. The same steps then recover the ops that were made in between. */
#ifndef CORE_STORE_REPAIR_REPAIR_H
#define CORE_STORE_REPAIR_REPAIR_H

#include "core/store/database/spare.h"

/* Like store_open, but repairs a damaged database first. It is for the first connection of a kiosk;
 * no other may be open. `key` is the kiosk's public key. A database from an older software version
 * without page checksums gets them here. */
enum status repair_open_store(const struct store_options *options,
                              const unsigned char key[HASH_SIZE], struct store **out,
                              struct spare **spare_out, char *why, size_t why_size) MUST_CHECK;

#endif
