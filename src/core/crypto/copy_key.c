#include "core/crypto/copy_key.h"

#include <assert.h>

#include <sodium.h>

constexpr int NONCE_SIZE = crypto_aead_xchacha20poly1305_ietf_NPUBBYTES;
constexpr int ROW_SIZE = 8;
static_assert(COPY_OVERHEAD == NONCE_SIZE + crypto_aead_xchacha20poly1305_ietf_ABYTES,
              "a nonce and a tag");

void copy_key_derive(const struct hub_keys *keys, struct copy_key *out)
{
    unsigned char *parts[] = {out->box, out->nonce, out->mark};
    for (size_t i = 0; i < sizeof parts / sizeof parts[0]; i++) {
        (void)crypto_kdf_derive_from_key(parts[i], KEY_SIZE, i, "yzcopy01", keys->box_secret);
    }
}

static void row_bytes(int64_t row, unsigned char out[ROW_SIZE])
{
    for (int i = 0; i < ROW_SIZE; i++) {
        out[i] = (unsigned char)((uint64_t)row >> (8 * i));
    }
}

/* The nonce is a keyed hash of the row and the data, so it repeats only if the whole ciphertext
 * does. */
void copy_key_seal(const struct copy_key *key, int64_t row, const void *data, size_t len,
                   unsigned char *out)
{
    unsigned char bound[ROW_SIZE];
    crypto_generichash_state state;
    row_bytes(row, bound);
    (void)crypto_generichash_init(&state, key->nonce, KEY_SIZE, NONCE_SIZE);
    (void)crypto_generichash_update(&state, bound, sizeof bound);
    (void)crypto_generichash_update(&state, data, len);
    (void)crypto_generichash_final(&state, out, NONCE_SIZE);
    (void)crypto_aead_xchacha20poly1305_ietf_encrypt(out + NONCE_SIZE, nullptr, data, len, bound,
                                                     sizeof bound, nullptr, out, key->box);
}

bool copy_key_open(const struct copy_key *key, int64_t row, const unsigned char *box, size_t len,
                   void *out)
{
    unsigned char bound[ROW_SIZE];
    row_bytes(row, bound);
    return len >= COPY_OVERHEAD && crypto_aead_xchacha20poly1305_ietf_decrypt(
                                       out, nullptr, nullptr, box + NONCE_SIZE, len - NONCE_SIZE,
                                       bound, sizeof bound, box, key->box) == 0;
}

uint32_t copy_key_mark(const struct copy_key *key, const void *data, size_t len)
{
    unsigned char hash[crypto_generichash_BYTES_MIN];
    (void)crypto_generichash(hash, sizeof hash, data, len, key->mark, KEY_SIZE);
    return (uint32_t)hash[0] << 24 | (uint32_t)hash[1] << 16 | (uint32_t)hash[2] << 8 | hash[3];
}
