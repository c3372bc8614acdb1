/* A secret shuffle of the numbers with eight digits. A slip's short code is its ticket's number
 * after this shuffle, so no code is stored or sent, and only the two holders of the key can tell
 * which code belongs to which number. */
#ifndef CORE_CRYPTO_CODE_CIPHER_H
#define CORE_CRYPTO_CODE_CIPHER_H

#include <stdint.h>

#include "core/crypto/keys.h"

struct code_cipher {
    unsigned char key[KEY_SIZE];
};

/* Takes one party's signing secret and the other's public signing key, and gives both parties the
 * same cipher. The caller wipes it. False: the public key is unusable. */
bool code_cipher_make(const unsigned char own_secret[SECRET_KEY_SIZE],
                      const unsigned char other_public[KEY_SIZE], struct code_cipher *out);

/* The values are below 100,000,000. Each `tweak` chooses an unrelated shuffle. */
uint32_t code_cipher_encrypt(const struct code_cipher *cipher, int64_t tweak, uint32_t value);
uint32_t code_cipher_decrypt(const struct code_cipher *cipher, int64_t tweak, uint32_t code);

#endif
