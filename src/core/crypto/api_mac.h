/* A keyed hash for the API. It turns an idempotency key into an op's id, and a request's body into
 * a digest, so that neither can be guessed or tested without the hub's key. */
#ifndef CORE_CRYPTO_API_MAC_H
#define CORE_CRYPTO_API_MAC_H

#include "core/crypto/keys.h"

enum { API_MAC_SIZE = 16 };

/* Computes the keyed hash of `parts`, a list that ends with NULL. Moving a character from one part
 * to the next gives a different hash. */
void api_mac(const struct hub_keys *keys, const char *const *parts,
             unsigned char out[API_MAC_SIZE]);

#endif
