#include "hub/public/frame/posted.h"

#include <string.h>
#include <strings.h>

#include "base/scope.h"
#include "base/str.h"
#include "hub/form/form.h"
#include "hub/form/multipart.h"

constexpr int FIELDS_MAX = 256;

static bool is_type(const char *type, const char *wanted)
{
    size_t len = strlen(wanted);
    return type != nullptr && strncasecmp(type, wanted, len) == 0 &&
           strchr("; ", type[len]) != nullptr;
}

static bool split(const char *body, size_t len, struct arena *arena, struct public_posted *out)
{
    static const struct multipart_limits limits = {PUBLIC_PHOTO_FIELD, PUBLIC_FILES_MAX, FIELDS_MAX,
                                                   PUBLIC_FORM_MAX};
    struct multipart parts;
    bool is_split = multipart_parse(body, len, &limits, &parts);
    SCOPED_SECRET_BUF fields = parts.fields;
    if (is_split) {
        out->fields = arena_strndup(arena, fields.data, fields.len);
        out->files_n = parts.n;
        memcpy(out->files, parts.files, parts.n * sizeof *parts.files);
    }
    return is_split;
}

bool public_posted_parse(const char *type, const char *body, size_t len, struct arena *arena,
                         struct public_posted *out)
{
    unsigned char nonce[PUBLIC_NONCE_SIZE / 2];
    *out = (struct public_posted){.fields = ""};
    if (is_type(type, "application/x-www-form-urlencoded") && len <= PUBLIC_FORM_MAX &&
        strlen(body) == len) {
        out->fields = body;
    } else if (!is_type(type, "multipart/form-data") || !split(body, len, arena, out)) {
        return false;
    }
    return form_take(out->fields, PUBLIC_NONCE_FIELD, out->nonce, sizeof out->nonce) &&
           hex_decode(out->nonce, nonce, sizeof nonce);
}

const char *public_posted_text(const struct public_posted *form, const char *name,
                               struct arena *arena)
{
    return form_take_pasted(form->fields, name, false, arena);
}

/* The part of a URL from its host on; "" if it has no scheme. */
static const char *skip_scheme(const char *url)
{
    const char *mark = strstr(url, "://");
    return mark != nullptr ? mark + strlen("://") : "";
}

static bool is_same_host(const char *host, const char *other)
{
    size_t len = strcspn(other, "/");
    return len > 0 && strlen(host) == len && strncasecmp(host, other, len) == 0;
}

/* Returns whether the request comes from one of the hub's own pages. A request with neither
 * Sec-Fetch-Site nor Origin is accepted: it comes from a program or a very old browser, and since
 * these pages use no cookies, it can do only what its sender could do anyway. */
bool public_origin_is_own(const struct public_origin *headers, const char *public_url)
{
    if (headers->fetch_site != nullptr) {
        return str_equal(headers->fetch_site, "same-origin") ||
               str_equal(headers->fetch_site, "none");
    }
    if (headers->origin == nullptr) {
        return true;
    }
    const char *host = skip_scheme(headers->origin);
    return (headers->host != nullptr && is_same_host(host, headers->host)) ||
           is_same_host(host, skip_scheme(public_url));
}
