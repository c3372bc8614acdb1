#include "hub/web/sessions/watch_cookie.h"

#include <inttypes.h>
#include <string.h>

#include "base/str.h"
#include "core/staff/member.h"

constexpr int WATCH_COOKIE_MAX = 400;

/* Returns the text over which the watch cookie is signed. It includes the public key of the staff
 * member's badge, so that a new badge invalidates the cookie. */
static const char *signed_text(struct arena *arena, const struct member *member, const char *claims)
{
    char key[2 * HASH_SIZE + 1];
    hex_encode(member->sign_public, HASH_SIZE, key);
    return arena_printf(arena, "yizhan watch cookie 1|%s|%s", key, claims);
}

const char *watch_cookie_make(const struct html *page, const struct hub_keys *keys,
                              const struct member *member, const char *station)
{
    unsigned char signature[SIGNATURE_SIZE];
    char hex[2 * SIGNATURE_SIZE + 1];
    const char *claims = arena_printf(page->arena, "%" PRId64 "|%s|%s",
                                      (int64_t)(page->now + WATCH_COOKIE_S), member->id, station);
    const char *text = signed_text(page->arena, member, claims);
    sign_bytes(keys->sign_secret, text, strlen(text), signature);
    hex_encode(signature, sizeof signature, hex);
    return arena_printf(page->arena, "%s|%s", claims, hex);
}

/* Returns the text before the next separator, and moves *rest behind it. */
static char *cut(char **rest, char separator)
{
    char *word = *rest, *end = strchr(word, separator);
    *rest = end != nullptr ? end + 1 : word + strlen(word);
    if (end != nullptr) {
        *end = '\0';
    }
    return word;
}

bool watch_cookie_read(const struct html *page, const struct hub_keys *keys, const char *cookies,
                       struct member *member, const char **station)
{
    const char *found = cookies != nullptr ? strstr(cookies, WATCH_COOKIE "=") : nullptr;
    if (found == nullptr || strcspn(found, ";") > WATCH_COOKIE_MAX) {
        return false;
    }
    found += strlen(WATCH_COOKIE "=");
    char *rest = arena_strndup(page->arena, found, strcspn(found, ";"));
    const char *expires = cut(&rest, '|');
    const char *id = cut(&rest, '|');
    *station = cut(&rest, '|');
    unsigned char signature[SIGNATURE_SIZE];
    int64_t expires_at = 0;
    if (!str_to_int(expires, page->now, INT64_MAX, &expires_at) ||
        !hex_decode(rest, signature, sizeof signature) || !member_find(page->store, id, member) ||
        !member->is_active) {
        return false;
    }
    const char *text = signed_text(page->arena, member,
                                   arena_printf(page->arena, "%s|%s|%s", expires, id, *station));
    return signature_is_good(keys->sign_public, text, strlen(text), signature);
}
