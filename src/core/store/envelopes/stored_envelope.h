/* The hash by which core/store/repair finds a damaged envelope. */
#ifndef CORE_STORE_ENVELOPES_STORED_ENVELOPE_H
#define CORE_STORE_ENVELOPES_STORED_ENVELOPE_H

#include "core/store/store.h"

struct query;

/* Hashes a query row whose first columns are an envelope's key_id, box, contact and erase_days. */
void stored_envelope_hash(struct store *store, struct query *row, unsigned char out[HASH_SIZE]);
/* Stores the new hash of an op's envelope after the hub has changed it. The op itself keeps the
 * original hash, which its kiosk has signed. */
void stored_envelope_rehash(struct store *store, int64_t op);

#endif
