/* The hash by which core/store/repair finds a damaged envelope. */
#ifndef CORE_STORE_ENVELOPES_STORED_ENVELOPE_H
#define CORE_STORE_ENVELOPES_STORED_ENVELOPE_H

#include "core/store/store.h"

struct query;

/* Hashes a row that begins with an envelope's key_id, box, contact and erase_days. */
void stored_envelope_hash(struct store *store, struct query *row, unsigned char out[HASH_SIZE]);
/* Hub: stores the new hash of an envelope that it has changed. The op keeps the one that its kiosk
 * has signed. */
void stored_envelope_rehash(struct store *store, int64_t op);

#endif
