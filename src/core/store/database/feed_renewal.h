/* Rewrites the feed (the rows that the hub sends to kiosks) after an upgrade. The feed keeps each
 * row as it was written, but a new release may add fields. Kiosks get the rows that have
 * changed. */
#ifndef CORE_STORE_DATABASE_FEED_RENEWAL_H
#define CORE_STORE_DATABASE_FEED_RENEWAL_H

#include "core/store/store.h"

/* Call it outside a batch when the hub starts, before feed_run_start. The rows are then renewed in
 * the background. */
enum status feed_renewal_begin(struct store *store) MUST_CHECK;
/* Before that: the version of the hub that has last started on this database, or "". */
void feed_renewal_read_last_version(struct store *store, char out[META_VALUE_MAX]);

#endif
