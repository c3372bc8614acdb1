/* A secret permutation of the eight-digit numbers. The short code printed on a slip is its ticket's
 * number after this permutation, so no short code is stored or sent, and only the two holders of
 * the key can tell which short code belongs to which ticket. */
#ifndef CORE_CRYPTO_CODE_CIPHER_H
#define CORE_CRYPTO_CODE_CIPHER_H

#include <stdint.h>

#include "core/crypto/keys.h"

struct code_cipher {
    unsigned char key[KEY_SIZE];
};

/* Makes the cipher from one party's signing secret and the other's public signing key, so that both
 * parties get the same one. The caller wipes it. Returns false if the public key is unusable. */
bool code_cipher_make(const unsigned char own_secret[SECRET_KEY_SIZE],
                      const unsigned char other_public[KEY_SIZE], struct code_cipher *out);

/* These two turn a ticket number into a short code and back. All values are below 100,000,000. Each
 * `tweak` chooses an unrelated shuffle. */
uint32_t code_cipher_encrypt(const struct code_cipher *cipher, int64_t tweak, uint32_t value);
uint32_t code_cipher_decrypt(const struct code_cipher *cipher, int64_t tweak, uint32_t code);

#endif
