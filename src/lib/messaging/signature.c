#include "lib/messaging/signature.h"

#include <inttypes.h>
#include <string.h>
#include <time.h>

#include <sodium.h>

#include "base/scope.h"
#include "base/str.h"
#include "base/wipe.h"
#include "lib/messaging/messaging.h"

constexpr int DIGEST_SIZE = 32;
constexpr int WEBHOOK_KEY_MIN = 24;
constexpr int WEBHOOK_KEY_MAX = 64;

/* Computes HMAC-SHA256. `out` may be the same buffer as `key`. */
static void hmac(const void *key, size_t key_len, const char *text, unsigned char out[DIGEST_SIZE])
{
    crypto_auth_hmacsha256_state state;
    SCOPED_WIPE(state);
    crypto_auth_hmacsha256_init(&state, key, key_len);
    crypto_auth_hmacsha256_update(&state, (const unsigned char *)text, strlen(text));
    crypto_auth_hmacsha256_final(&state, out);
}

static const char *as_hex(struct arena *arena, const unsigned char digest[DIGEST_SIZE])
{
    char *text = arena_alloc(arena, 2 * DIGEST_SIZE + 1);
    hex_encode(digest, DIGEST_SIZE, text);
    return text;
}

static const char *hmac_base64(struct arena *arena, const void *key, size_t key_len,
                               const char *text)
{
    unsigned char mac[DIGEST_SIZE];
    size_t size = sodium_base64_encoded_len(DIGEST_SIZE, sodium_base64_VARIANT_ORIGINAL);
    hmac(key, key_len, text, mac);
    return sodium_bin2base64(arena_alloc(arena, size), size, mac, DIGEST_SIZE,
                             sodium_base64_VARIANT_ORIGINAL);
}

const char *signature_digest(struct arena *arena, const char *text)
{
    unsigned char digest[DIGEST_SIZE];
    crypto_hash_sha256(digest, (const unsigned char *)text, strlen(text));
    return as_hex(arena, digest);
}

const char *signature_utc(struct arena *arena, instant at)
{
    time_t seconds = (time_t)at;
    struct tm utc = {};
    gmtime_r(&seconds, &utc);
    return arena_printf(arena, "%04d-%02d-%02dT%02d:%02d:%02dZ", utc.tm_year + 1900, utc.tm_mon + 1,
                        utc.tm_mday, utc.tm_hour, utc.tm_min, utc.tm_sec);
}

const char *signature_dingtalk(struct arena *arena, const char *secret, int64_t now_ms)
{
    return hmac_base64(arena, secret, strlen(secret),
                       arena_printf(arena, "%" PRId64 "\n%s", now_ms, secret));
}

/* Unlike DingTalk, Feishu uses the time and the secret as the key, and signs an empty message. */
const char *signature_feishu(struct arena *arena, const char *secret, instant now)
{
    const char *key = arena_printf(arena, "%" PRId64 "\n%s", now, secret);
    return hmac_base64(arena, key, strlen(key), "");
}

/* Decodes a webhook's secret ("whsec_" and Base64) into `key`. Returns the key's length, or 0 if
 * the secret is not valid. */
static size_t decode_webhook_key(const char *secret, unsigned char key[WEBHOOK_KEY_MAX])
{
    static const char prefix[] = "whsec_";
    size_t len = 0;
    if (!str_starts(secret, prefix)) {
        return 0;
    }
    const char *text = secret + strlen(prefix);
    bool is_decoded = sodium_base642bin(key, WEBHOOK_KEY_MAX, text, strlen(text), nullptr, &len,
                                        nullptr, sodium_base64_VARIANT_ORIGINAL) == 0;
    return is_decoded && len >= WEBHOOK_KEY_MIN ? len : 0;
}

bool messaging_webhook_secret_is_valid(const char *secret)
{
    unsigned char key[WEBHOOK_KEY_MAX];
    SCOPED_WIPE(key);
    size_t len = decode_webhook_key(secret, key);
    return len > 0;
}

const char *signature_webhook(struct arena *arena, const char *secret, const char *id, instant now,
                              const char *body)
{
    unsigned char key[WEBHOOK_KEY_MAX];
    SCOPED_WIPE(key);
    size_t len = decode_webhook_key(secret, key);
    const char *signature = nullptr;
    if (len > 0) {
        const char *text = arena_printf(arena, "%s.%" PRId64 ".%s", id, now, body);
        signature = arena_printf(arena, "v1,%s", hmac_base64(arena, key, len, text));
    }
    return signature;
}

struct canonical {
    const char *names;  /* the names of the signed headers, joined by semicolons */
    const char *digest; /* the digest of the canonical request */
};

static struct canonical make_canonical(struct arena *arena, const struct signed_request *request)
{
    const char *lines = "";
    const char *names = "";
    for (size_t i = 0; i < request->headers_len; i++) {
        const char *header = request->headers[i];
        lines = arena_printf(arena, "%s%s\n", lines, header);
        names = arena_printf(arena, "%s%s%.*s", names, i > 0 ? ";" : "", (int)strcspn(header, ":"),
                             header);
    }
    const char *text = arena_printf(arena, "POST\n/\n%s\n%s\n%s\n%s", request->query, lines, names,
                                    signature_digest(arena, request->body));
    return (struct canonical){.names = names, .digest = signature_digest(arena, text)};
}

const char *signature_aliyun(struct arena *arena, const struct signed_request *request)
{
    unsigned char mac[DIGEST_SIZE];
    struct canonical canonical = make_canonical(arena, request);
    hmac(request->secret, strlen(request->secret),
         arena_printf(arena, "ACS3-HMAC-SHA256\n%s", canonical.digest), mac);
    return arena_printf(arena, "ACS3-HMAC-SHA256 Credential=%s,SignedHeaders=%s,Signature=%s",
                        request->key_id, canonical.names, as_hex(arena, mac));
}

const char *signature_tencent(struct arena *arena, const struct signed_request *request,
                              const char *service, instant now)
{
    unsigned char mac[DIGEST_SIZE];
    struct canonical canonical = make_canonical(arena, request);
    const char *date = arena_printf(arena, "%.10s", signature_utc(arena, now));
    const char *scope = arena_printf(arena, "%s/%s/tc3_request", date, service);
    const char *key = arena_printf(arena, "TC3%s", request->secret);
    hmac(key, strlen(key), date, mac);
    hmac(mac, sizeof mac, service, mac);
    hmac(mac, sizeof mac, "tc3_request", mac);
    hmac(mac, sizeof mac,
         arena_printf(arena, "TC3-HMAC-SHA256\n%" PRId64 "\n%s\n%s", now, scope, canonical.digest),
         mac);
    return arena_printf(arena, "TC3-HMAC-SHA256 Credential=%s/%s, SignedHeaders=%s, Signature=%s",
                        request->key_id, scope, canonical.names, as_hex(arena, mac));
}
