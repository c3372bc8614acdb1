#include "hub/web/forms/typed.h"

#include <string.h>

#include "base/str.h"
#include "core/crypto/cookie.h"

/* The text is padded to a multiple of this, so a name and a phone number look alike. */
constexpr int PADDED_TO = 32;

/* Returns the secret for encrypting search texts. It differs from the login cookie itself, so that
 * a stored login, which is encrypted with the cookie, cannot be passed off as a search text and
 * decrypted. */
static const char *make_secret(const struct turn *turn)
{
    return arena_printf(turn->arena, "search %s", turn->cookie);
}

const char *typed_encrypt(const struct turn *turn, const char *typed)
{
    size_t len = strlen(typed), padded = (len / PADDED_TO + 1) * PADDED_TO;
    if (len > TYPED_BYTES_MAX) {
        return nullptr;
    }
    char *plain = arena_alloc(turn->arena, padded);
    unsigned char *box = arena_alloc(turn->arena, padded + COOKIE_BOX_EXTRA);
    char *hex = arena_alloc(turn->arena, 2 * (padded + COOKIE_BOX_EXTRA) + 1);
    memcpy(plain, typed, len + 1);
    cookie_encrypt(turn->counter->env, turn->counter->keys, make_secret(turn), plain, padded, box);
    hex_encode(box, padded + COOKIE_BOX_EXTRA, hex);
    return hex;
}

const char *typed_decrypt(const struct turn *turn, const char *hex)
{
    size_t len = strlen(hex) / 2;
    unsigned char *box = arena_alloc(turn->arena, len);
    char *plain = arena_alloc(turn->arena, len);
    bool is_open =
        len > COOKIE_BOX_EXTRA && hex_decode(hex, box, len) &&
        cookie_decrypt(turn->counter->keys, make_secret(turn), box, plain, len - COOKIE_BOX_EXTRA);
    return is_open ? plain : nullptr;
}
