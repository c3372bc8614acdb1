#include "core/crypto/phone_mark.h"

#include <assert.h>

#include <sodium.h>

#include "base/buf.h"
#include "base/scope.h"
#include "base/str.h"

void phone_mark_make(const struct hub_keys *keys, const char *dialled, char out[PHONE_MARK_SIZE])
{
    unsigned char mac[crypto_generichash_BYTES_MIN];
    SCOPED_SECRET_BUF text = {};
    buf_printf(&text, "yizhan.phone_mark.1 %s", dialled);
    int failed = crypto_generichash(mac, sizeof mac, (const unsigned char *)text.data, text.len,
                                    keys->sign_secret, SECRET_KEY_SIZE);
    assert(failed == 0);
    (void)failed;
    hex_encode(mac, PHONE_MARK_SIZE / 2, out);
}
