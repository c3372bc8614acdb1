#include "hub/sensors/signature.h"

#include <string.h>

#include <gnutls/crypto.h>
#include <gnutls/gnutls.h>

#include "base/base64.h"
#include "base/scope.h"
#include "base/str.h"

constexpr int MD5_SIZE = 16;
constexpr int SHA256_SIZE = 32;
constexpr int TOLERANCE_S = 300;

/* Compares the text with the digest's Base64 form in constant time. In a URL a + may arrive as a
 * space, which is accepted. */
static bool is_digest(const unsigned char *digest, size_t size, const char *text, size_t len)
{
    SCOPED_SECRET_BUF expected = {};
    base64_put(digest, size, &expected);
    unsigned difference = expected.len != len;
    for (size_t i = 0; i < len && i < expected.len; i++) {
        difference |= (unsigned)(expected.data[i] ^ (text[i] == ' ' ? '+' : text[i]));
    }
    return difference == 0;
}

bool signature_check_onenet(const char *token, const char *nonce, const char *msg,
                            const char *signature)
{
    unsigned char digest[MD5_SIZE];
    SCOPED_SECRET_BUF text = {};
    buf_printf(&text, "%s%s%s", token, nonce, msg);
    return gnutls_hash_fast(GNUTLS_DIG_MD5, text.data, text.len, digest) == 0 &&
           is_digest(digest, sizeof digest, signature, strlen(signature));
}

bool signature_check_webhook(const char *token, const struct webhook_headers *headers,
                             const char *body, instant now)
{
    unsigned char digest[SHA256_SIZE];
    struct buf text = {};
    int64_t sent_at = 0;
    size_t prefix = strlen("v1,");
    buf_printf(&text, "%s.%s.%s", headers->id, headers->timestamp, body);
    bool is_usable =
        str_to_int(headers->timestamp, now - TOLERANCE_S, now + TOLERANCE_S, &sent_at) &&
        gnutls_hmac_fast(GNUTLS_MAC_SHA256, token, strlen(token), text.data, text.len, digest) == 0;
    buf_fini(&text);
    for (const char *at = headers->signature; is_usable && *at != '\0'; at += strspn(at, " ")) {
        size_t len = strcspn(at, " ");
        if (str_starts(at, "v1,") && is_digest(digest, sizeof digest, at + prefix, len - prefix)) {
            return true;
        }
        at += len;
    }
    return false;
}
