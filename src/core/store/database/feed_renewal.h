/* Rewrites the feed (the rows that the hub sends to kiosks) after an upgrade. The feed keeps each
 * row as it was written, but a new software version may add fields. Kiosks get the rows that have
 * changed. */
#ifndef CORE_STORE_DATABASE_FEED_RENEWAL_H
#define CORE_STORE_DATABASE_FEED_RENEWAL_H

#include "core/store/store.h"

/* Starts rewriting the feed's rows in the background if the hub's software version has changed.
 * Call it outside a batch when the hub starts, before feed_run_start. */
enum status feed_renewal_begin(struct store *store) MUST_CHECK;
/* Reads the version of the hub that last started on this database, or "". Call it before
 * feed_renewal_begin. */
void feed_renewal_read_last_version(struct store *store, char out[META_VALUE_MAX]);

#endif
