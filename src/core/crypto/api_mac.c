#include "core/crypto/api_mac.h"

#include <assert.h>
#include <string.h>

#include <sodium.h>

#include "base/scope.h"

/* This tag is hashed first, so that the result cannot be reused for another purpose. */
static const char tag[] = "yizhan.api.1";

void api_mac(const struct hub_keys *keys, const char *const *parts, unsigned char out[API_MAC_SIZE])
{
    crypto_generichash_state state;
    SCOPED_WIPE(state);
    int failed = crypto_generichash_init(&state, keys->sign_secret, SECRET_KEY_SIZE, API_MAC_SIZE);
    failed |= crypto_generichash_update(&state, (const unsigned char *)tag, sizeof tag);
    for (; *parts != nullptr; parts++) {
        failed |=
            crypto_generichash_update(&state, (const unsigned char *)*parts, strlen(*parts) + 1);
    }
    failed |= crypto_generichash_final(&state, out, API_MAC_SIZE);
    assert(failed == 0);
    (void)failed;
}
