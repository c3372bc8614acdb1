#include "core/crypto/cookie.h"

#include <assert.h>
#include <string.h>

#include <sodium.h>

#include "base/scope.h"
#include "base/str.h"

constexpr int NONCE_SIZE = crypto_secretbox_NONCEBYTES;

static_assert(COOKIE_BOX_EXTRA == NONCE_SIZE + crypto_secretbox_MACBYTES, "a nonce and a MAC");

static void derive(const struct hub_keys *keys, const char *purpose, const char *cookie,
                   unsigned char out[crypto_secretbox_KEYBYTES])
{
    crypto_generichash_state state;
    SCOPED_WIPE(state);
    int failed = crypto_generichash_init(&state, keys->sign_secret, SECRET_KEY_SIZE,
                                         crypto_secretbox_KEYBYTES);
    failed |=
        crypto_generichash_update(&state, (const unsigned char *)purpose, strlen(purpose) + 1);
    failed |= crypto_generichash_update(&state, (const unsigned char *)cookie, strlen(cookie));
    failed |= crypto_generichash_final(&state, out, crypto_secretbox_KEYBYTES);
    assert(failed == 0);
    (void)failed;
}

void cookie_id(const struct hub_keys *keys, const char *cookie, char out[COOKIE_ID_SIZE])
{
    unsigned char hash[crypto_secretbox_KEYBYTES];
    derive(keys, "yizhan.cookie.id.1", cookie, hash);
    hex_encode(hash, (COOKIE_ID_SIZE - 1) / 2, out);
}

void cookie_encrypt(const struct env *env, const struct hub_keys *keys, const char *cookie,
                    const void *plain, size_t len, unsigned char *box)
{
    unsigned char key[crypto_secretbox_KEYBYTES];
    SCOPED_WIPE(key);
    derive(keys, "yizhan.cookie.key.1", cookie, key);
    env->random(env->ctx, box, NONCE_SIZE);
    int failed = crypto_secretbox_easy(box + NONCE_SIZE, plain, len, box, key);
    assert(failed == 0);
    (void)failed;
}

bool cookie_decrypt(const struct hub_keys *keys, const char *cookie, const unsigned char *box,
                    void *plain, size_t len)
{
    unsigned char key[crypto_secretbox_KEYBYTES];
    SCOPED_WIPE(key);
    derive(keys, "yizhan.cookie.key.1", cookie, key);
    int failed = crypto_secretbox_open_easy(plain, box + NONCE_SIZE,
                                            len + crypto_secretbox_MACBYTES, box, key);
    return failed == 0;
}
