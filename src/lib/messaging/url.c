#include "lib/messaging/url.h"

#include <string.h>

#include "base/str.h"
#include "lib/messaging/messaging.h"

#define LETTERS_AND_DIGITS "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789"

constexpr int URL_MAX = 2000;
constexpr int PORT_MAX = 65535;

/* The length of the name or address at the start of text; 0 if there is none. */
static size_t measure_host(const char *text)
{
    if (text[0] != '[') {
        return strspn(text, LETTERS_AND_DIGITS ".-_");
    }
    size_t len = strspn(text + 1, "0123456789abcdefABCDEF:.");
    return len > 0 && text[1 + len] == ']' ? len + 2 : 0;
}

/* The length of ":PORT" at the start of text; 0 if there is no valid one. */
static size_t measure_port(const char *text)
{
    size_t len = 1;
    int port = 0;
    if (text[0] != ':') {
        return 0;
    }
    for (; text[len] >= '0' && text[len] <= '9' && port <= PORT_MAX; len++) {
        port = 10 * port + (text[len] - '0');
    }
    return port > 0 && port <= PORT_MAX ? len : 0;
}

bool url_split(const char *url, struct url_parts *out)
{
    if (strlen(url) > URL_MAX || !(str_starts(url, "https://") || str_starts(url, "http://"))) {
        return false;
    }
    const char *host = strchr(url, '/') + 2;
    size_t len = measure_host(host);
    if (len == 0) {
        return false;
    }
    len += measure_port(host + len);
    const char *rest = host + len;
    if ((*rest != '\0' && *rest != '/' && *rest != '?') ||
        rest[strspn(rest, LETTERS_AND_DIGITS "-._~:/?[]@!$&'()*+,;=%")] != '\0') {
        return false;
    }
    *out = (struct url_parts){.host = host, .host_len = len, .rest = rest};
    return true;
}

bool messaging_url_is_valid(const char *url)
{
    struct url_parts parts;
    return url_split(url, &parts);
}

/* Returns whether the URL equals `root`, with or without its final slash. */
static bool is_same_root(const char *url, const char *root)
{
    size_t len = strlen(root) - 1;
    return strncmp(url, root, len) == 0 && (url[len] == '\0' || str_equal(url + len, "/"));
}

/* Returns whether the URL leads to the service's official API. Each official URL includes the slash
 * after its host, so a matching prefix cannot hide a user name, a longer host or a port. */
bool messaging_url_is_official(enum messaging_kind kind, const char *url)
{
    const char *start = messaging_official_url(kind, MESSAGING_POST);
    if (messaging_kind_is_provider(kind)) {
        return is_same_root(url, start) ||
               is_same_root(url, messaging_official_url(kind, MESSAGING_CALL));
    }
    if (start[0] == '\0' || !str_starts(url, start) || !messaging_url_is_valid(url)) {
        return false;
    }
    /* Without dots and slashes, the token cannot lead to another path of that host. */
    const char *token = url + strlen(start);
    return token[0] != '\0' && token[strspn(token, LETTERS_AND_DIGITS "-_=&")] == '\0';
}
