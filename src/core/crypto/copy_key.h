/* Symmetric encryption and keyed hashes for the hub's own copies of personal data. Opening such a
 * copy is about a hundred times faster than opening an envelope. */
#ifndef CORE_CRYPTO_COPY_KEY_H
#define CORE_CRYPTO_COPY_KEY_H

#include <stdint.h>

#include "core/crypto/keys.h"

enum { COPY_OVERHEAD = 40 };

/* The keys for the hub's copies of personal data, derived from the hub's own keys. Wipe the struct
 * after use. */
struct copy_key {
    unsigned char box[KEY_SIZE], nonce[KEY_SIZE], mark[KEY_SIZE];
};
void copy_key_derive(const struct hub_keys *keys, struct copy_key *out);

/* Encrypts the data into `out`, which holds len + COPY_OVERHEAD bytes. The result can be decrypted
 * only with the same `row`. */
void copy_key_seal(const struct copy_key *key, int64_t row, const void *data, size_t len,
                   unsigned char *out);
/* Decrypts `box` into `out`, which holds len - COPY_OVERHEAD bytes. Returns false if it is damaged
 * or belongs to another row. */
bool copy_key_open(const struct copy_key *key, int64_t row, const unsigned char *box, size_t len,
                   void *out);
uint32_t copy_key_mark(const struct copy_key *key, const void *data, size_t len);

#endif
