#include "core/crypto/television_code.h"

#include <assert.h>
#include <stdint.h>
#include <string.h>

#include <sodium.h>

#include "base/scope.h"

/* This tag is hashed first, so that the MAC cannot be reused for another purpose. */
static const char tag[] = "yizhan.television.1";

void television_code_make(const struct hub_keys *keys, const char *issue,
                          char out[TELEVISION_CODE_SIZE])
{
    constexpr unsigned BASE = 10;
    unsigned char mac[crypto_generichash_BYTES_MIN];
    crypto_generichash_state state;
    SCOPED_WIPE(state);
    int failed = crypto_generichash_init(&state, keys->sign_secret, SECRET_KEY_SIZE, sizeof mac);
    failed |= crypto_generichash_update(&state, (const unsigned char *)tag, sizeof tag);
    failed |= crypto_generichash_update(&state, (const unsigned char *)issue, strlen(issue));
    failed |= crypto_generichash_final(&state, mac, sizeof mac);
    assert(failed == 0);
    (void)failed;

    uint64_t number = 0;
    for (size_t i = 0; i < sizeof number; i++) {
        number = number << 8 | mac[i];
    }
    for (size_t i = 0; i < TELEVISION_CODE_DIGITS; i++) {
        out[i] = (char)('0' + number % BASE);
        number /= BASE;
    }
    out[TELEVISION_CODE_DIGITS] = '\0';
}

bool television_code_matches(const char code[TELEVISION_CODE_SIZE], const char *typed)
{
    return sodium_memcmp(code, typed, TELEVISION_CODE_DIGITS) == 0;
}
