#include "core/crypto/phone_code.h"

#include <assert.h>
#include <stdio.h>
#include <string.h>

#include <sodium.h>

#include "base/buf.h"
#include "base/scope.h"

constexpr int MAC_BYTES = 16;
constexpr int CODES = 1000000;

void phone_code_make(const struct hub_keys *keys, const char *phone, instant sent_at,
                     char out[PHONE_CODE_SIZE])
{
    unsigned char mac[MAC_BYTES];
    SCOPED_SECRET_BUF text = {};
    buf_printf(&text, "yizhan.phone_code.1 %lld %s", (long long)sent_at, phone);
    int failed = crypto_generichash(mac, sizeof mac, (const unsigned char *)text.data, text.len,
                                    keys->sign_secret, SECRET_KEY_SIZE);
    assert(failed == 0);
    (void)failed;
    unsigned number = 0;
    for (size_t i = 0; i < sizeof mac; i++) {
        number = (number * 256 + mac[i]) % CODES;
    }
    (void)snprintf(out, PHONE_CODE_SIZE, "%06u", number % CODES);
}

bool phone_code_matches(const struct hub_keys *keys, const char *phone, instant sent_at,
                        const char *typed)
{
    char code[PHONE_CODE_SIZE];
    phone_code_make(keys, phone, sent_at, code);
    return strlen(typed) == PHONE_CODE_DIGITS && sodium_memcmp(code, typed, PHONE_CODE_DIGITS) == 0;
}
