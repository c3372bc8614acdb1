#include "core/crypto/alarm_link.h"

#include <assert.h>
#include <string.h>

#include <sodium.h>

#include "base/scope.h"
#include "base/str.h"
#include "core/crypto/ticket.h"

constexpr int ID_BYTES = 16;
constexpr int MAC_BYTES = 16;
constexpr int ID_LEN = 2 * ID_BYTES;
constexpr int MAC_LEN = 2 * MAC_BYTES;

/* This tag is hashed first, so that the MAC cannot be reused for another purpose. */
static const char tag[] = "yizhan.alarm_link.1";

static void compute_mac(const struct hub_keys *keys, const unsigned char id[ID_BYTES],
                        unsigned char out[MAC_BYTES])
{
    crypto_generichash_state state;
    SCOPED_WIPE(state);
    int failed = crypto_generichash_init(&state, keys->sign_secret, SECRET_KEY_SIZE, MAC_BYTES);
    failed |= crypto_generichash_update(&state, (const unsigned char *)tag, sizeof tag);
    failed |= crypto_generichash_update(&state, id, ID_BYTES);
    failed |= crypto_generichash_final(&state, out, MAC_BYTES);
    assert(failed == 0);
    (void)failed;
}

static bool decode(const char *text, size_t len, unsigned char *out, size_t size)
{
    return len == 2 * size && sodium_hex2bin(out, size, text, len, nullptr, nullptr, nullptr) == 0;
}

/* Appends the hub's public URL with its scheme and host in lower case. The setting is in capitals
 * for QR codes, but chat apps recognise only lower-case addresses. A path keeps its capitals,
 * because a proxy already expects them in the addresses of tickets. */
static void put_address(const char *public_url, struct buf *out)
{
    int slashes = 0;
    for (const char *at = public_url; *at != '\0'; at++) {
        slashes += *at == '/';
        buf_putc(out, slashes < 3 && *at >= 'A' && *at <= 'Z' ? (char)(*at - 'A' + 'a') : *at);
    }
}

bool alarm_link_put(const struct hub_keys *keys, const char *public_url, const char *alarm_id,
                    struct buf *out)
{
    unsigned char id[ID_BYTES], mac[MAC_BYTES];
    char mac_text[MAC_LEN + 1];
    if (public_url[0] == '\0' || str_equal(public_url, public_url_none) ||
        !decode(alarm_id, strlen(alarm_id), id, sizeof id)) {
        return false;
    }
    compute_mac(keys, id, mac);
    hex_encode(mac, sizeof mac, mac_text);
    put_address(public_url, out);
    buf_printf(out, ALARM_LINK_PATH "%s.%s", alarm_id, mac_text);
    return true;
}

bool alarm_link_check(const struct hub_keys *keys, const char *reference,
                      char alarm_id[ALARM_LINK_ID_SIZE])
{
    unsigned char id[ID_BYTES], given[MAC_BYTES], expected[MAC_BYTES];
    if (strlen(reference) != ID_LEN + 1 + MAC_LEN || reference[ID_LEN] != '.' ||
        !decode(reference, ID_LEN, id, sizeof id) ||
        !decode(reference + ID_LEN + 1, MAC_LEN, given, sizeof given)) {
        return false;
    }
    compute_mac(keys, id, expected);
    if (sodium_memcmp(given, expected, sizeof given) != 0) {
        return false;
    }
    hex_encode(id, sizeof id, alarm_id);
    return true;
}
