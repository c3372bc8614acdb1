#include "lib/wyoming/wyoming.h"

#include <arpa/inet.h>
#include <netinet/in.h>
#include <string.h>
#include <sys/un.h>

#include "base/str.h"

static void set_address(struct wyoming_address *out, const void *address, socklen_t len)
{
    *out = (struct wyoming_address){.len = len};
    memcpy(&out->socket, address, len);
}

static bool parse_path(const char *path, struct wyoming_address *out)
{
    struct sockaddr_un address = {.sun_family = AF_UNIX};
    if (path[0] == '\0' || !str_copy(address.sun_path, sizeof address.sun_path, path)) {
        return false;
    }
    set_address(out, &address, sizeof address);
    return true;
}

static bool parse_loopback(const char *text, struct wyoming_address *out)
{
    constexpr int LOOPBACK_NET = 127;
    char host[32];
    int64_t port = 0;
    char *colon = str_copy(host, sizeof host, text) ? strrchr(host, ':') : nullptr;
    if (colon == nullptr || !str_to_int(colon + 1, 1, UINT16_MAX, &port)) {
        return false;
    }
    *colon = '\0';
    if (str_equal(host, "[::1]")) {
        struct sockaddr_in6 six = {.sin6_family = AF_INET6,
                                   .sin6_port = htons((uint16_t)port),
                                   .sin6_addr = in6addr_loopback};
        set_address(out, &six, sizeof six);
        return true;
    }
    struct sockaddr_in four = {.sin_family = AF_INET, .sin_port = htons((uint16_t)port)};
    if (inet_pton(AF_INET, str_equal(host, "localhost") ? "127.0.0.1" : host, &four.sin_addr) !=
            1 ||
        ntohl(four.sin_addr.s_addr) >> 24 != LOOPBACK_NET) {
        return false;
    }
    set_address(out, &four, sizeof four);
    return true;
}

bool wyoming_parse_uri(const char *uri, struct wyoming_address *out)
{
    if (str_starts(uri, "unix://")) {
        return parse_path(uri + strlen("unix://"), out);
    }
    return str_starts(uri, "tcp://") && parse_loopback(uri + strlen("tcp://"), out);
}
