/* Tests the cipher that scrambles the short codes on slips. */
#include <string.h>

#include <sodium.h>

#include "core/crypto/code_cipher.h"
#include "support/check.h"

static struct kiosk_keys make_keys(unsigned char fill)
{
    struct kiosk_keys keys;
    unsigned char seed[crypto_sign_SEEDBYTES];
    memset(seed, fill, sizeof seed);
    CHECK_INT(crypto_sign_seed_keypair(keys.sign_public, keys.sign_secret, seed), 0);
    return keys;
}

int main(void)
{
    CHECK(sodium_init() >= 0);
    const struct kiosk_keys hub = make_keys(1), kiosk = make_keys(2), other = make_keys(3);
    const unsigned char unusable[KEY_SIZE] = {};
    struct code_cipher at_hub, at_kiosk, at_other;
    CHECK(!code_cipher_make(hub.sign_secret, unusable, &at_hub));
    CHECK(code_cipher_make(hub.sign_secret, kiosk.sign_public, &at_hub));
    CHECK(code_cipher_make(kiosk.sign_secret, hub.sign_public, &at_kiosk));
    CHECK(code_cipher_make(other.sign_secret, hub.sign_public, &at_other));
    /* This value must never change, because slips that are already printed depend on it. */
    CHECK_INT(code_cipher_encrypt(&at_kiosk, 0, 12345678), 5825705);
    for (uint32_t value = 0; value < 100000000; value += 99999) {
        uint32_t code = code_cipher_encrypt(&at_kiosk, 0, value);
        CHECK(code < 100000000 && code != value);
        CHECK_INT(code_cipher_decrypt(&at_hub, 0, code), value);
        CHECK(code != code_cipher_encrypt(&at_kiosk, 1, value));
        CHECK(code != code_cipher_encrypt(&at_other, 0, value));
    }
    return check_done();
}
