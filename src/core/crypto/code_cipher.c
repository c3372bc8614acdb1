/* A Feistel network of ten rounds over two halves of four digits, with keyed BLAKE2b as its round
 * function. Printed slips depend on every detail of it. */
#include "core/crypto/code_cipher.h"

#include <stdio.h>
#include <string.h>

#include <sodium.h>

#include "base/scope.h"

constexpr int HALF = 10000;
constexpr int ROUNDS = 10;

bool code_cipher_make(const unsigned char own_secret[SECRET_KEY_SIZE],
                      const unsigned char other_public[KEY_SIZE], struct code_cipher *out)
{
    static const unsigned char label[] = "yizhan short code 1";
    unsigned char secret[KEY_SIZE], other[KEY_SIZE], shared[KEY_SIZE];
    SCOPED_WIPE(secret);
    SCOPED_WIPE(shared);
    return crypto_sign_ed25519_sk_to_curve25519(secret, own_secret) == 0 &&
           crypto_sign_ed25519_pk_to_curve25519(other, other_public) == 0 &&
           crypto_scalarmult(shared, secret, other) == 0 &&
           crypto_generichash(out->key, sizeof out->key, label, sizeof label - 1, shared,
                              sizeof shared) == 0;
}

static uint32_t mix(const struct code_cipher *cipher, int64_t tweak, int round, uint32_t half)
{
    char text[48];
    unsigned char hash[crypto_generichash_BYTES_MIN];
    (void)snprintf(text, sizeof text, "%lld %d %u", (long long)tweak, round, (unsigned)half);
    (void)crypto_generichash(hash, sizeof hash, (const unsigned char *)text, strlen(text),
                             cipher->key, sizeof cipher->key);
    uint32_t sum = 0;
    for (size_t i = 0; i < sizeof hash; i++) {
        sum = (sum * 256 + hash[i]) % HALF;
    }
    return sum;
}

uint32_t code_cipher_encrypt(const struct code_cipher *cipher, int64_t tweak, uint32_t value)
{
    for (int round = 0; round < ROUNDS; round++) {
        uint32_t left = value / HALF, right = value % HALF;
        value = right * HALF + (left + mix(cipher, tweak, round, right)) % HALF;
    }
    return value;
}

uint32_t code_cipher_decrypt(const struct code_cipher *cipher, int64_t tweak, uint32_t code)
{
    for (int round = ROUNDS; round-- > 0;) {
        uint32_t left = code / HALF, right = code % HALF;
        code = (right + HALF - mix(cipher, tweak, round, left)) % HALF * HALF + left;
    }
    return code;
}
