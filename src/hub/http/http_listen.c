#include "hub/http/http_listen.h"

#include <arpa/inet.h>
#include <errno.h>
#include <netinet/in.h>
#include <stdio.h>
#include <string.h>
#include <sys/resource.h>
#include <unistd.h>

#include "base/str.h"

#define LOG_MODULE "http"
#include "base/log.h"

/* FILES: the database, its copies, pipes, the log. */
enum { BACKLOG = 512, FILES = 64 };

static bool parse_v4(const char *host, uint16_t port, struct http_address *out)
{
    struct sockaddr_in address = {.sin_family = AF_INET, .sin_port = htons(port)};
    if (inet_pton(AF_INET, host, &address.sin_addr) != 1) {
        return false;
    }
    *out = (struct http_address){.socket_len = sizeof address};
    memcpy(&out->socket, &address, sizeof address);
    out->is_loopback = ntohl(address.sin_addr.s_addr) >> 24 == 127;
    return true;
}

static bool parse_v6(const char *host, uint16_t port, struct http_address *out)
{
    struct sockaddr_in6 address = {.sin6_family = AF_INET6, .sin6_port = htons(port)};
    if (inet_pton(AF_INET6, host, &address.sin6_addr) != 1) {
        return false;
    }
    *out = (struct http_address){.socket_len = sizeof address};
    memcpy(&out->socket, &address, sizeof address);
    out->is_loopback = IN6_IS_ADDR_LOOPBACK(&address.sin6_addr);
    return true;
}

bool http_address_parse(const char *text, struct http_address *out)
{
    char host[64];
    int64_t port = 0;
    const char *colon = strrchr(text, ':');
    if (colon == NULL || colon[1] == '-' || !str_to_int(colon + 1, 0, 65535, &port)) {
        return false;
    }
    size_t len = (size_t)(colon - text);
    bool is_bracketed = len >= 2 && text[0] == '[' && text[len - 1] == ']';
    const char *from = is_bracketed ? text + 1 : text;
    len -= is_bracketed ? 2 : 0;
    if (len == 0 || len >= sizeof host) {
        return false;
    }
    memcpy(host, from, len);
    host[len] = '\0';
    if (is_bracketed) {
        return parse_v6(host, (uint16_t)port, out);
    }
    return parse_v4(str_equal(host, "localhost") ? "127.0.0.1" : host, (uint16_t)port, out);
}

static void write_url(const struct sockaddr_storage *socket, bool is_tls, char *url,
                      size_t url_size)
{
    const char *scheme = is_tls ? "https" : "http";
    char host[INET6_ADDRSTRLEN] = "";
    if (socket->ss_family == AF_INET) {
        struct sockaddr_in address;
        memcpy(&address, socket, sizeof address);
        inet_ntop(AF_INET, &address.sin_addr, host, sizeof host);
        snprintf(url, url_size, "%s://%s:%u", scheme, host, (unsigned)ntohs(address.sin_port));
        return;
    }
    struct sockaddr_in6 address;
    memcpy(&address, socket, sizeof address);
    inet_ntop(AF_INET6, &address.sin6_addr, host, sizeof host);
    snprintf(url, url_size, "%s://[%s]:%u", scheme, host, (unsigned)ntohs(address.sin6_port));
}

void http_address_url(const struct http_address *address, bool is_tls, char *url, size_t size)
{
    write_url(&address->socket, is_tls, url, size);
}

static enum status explain(int error, const char *url, char *why, size_t why_size)
{
    switch (error) {
    case EADDRINUSE:
        snprintf(why, why_size,
                 "%s is in use by another program; choose another port, or 0 for any free one",
                 url);
        return ERR_CONFLICT;
    case EADDRNOTAVAIL:
        snprintf(why, why_size, "%s is not an address of this machine", url);
        return ERR_NOT_FOUND;
    case EACCES:
        snprintf(why, why_size, "%s: this user may not listen there; choose a port above 1023",
                 url);
        return ERR_AUTH;
    default:
        snprintf(why, why_size, "%s: cannot listen there: error %d", url, error);
        return ERR_IO;
    }
}

enum status http_listen(const struct http_address *address, int *out, char *url, size_t url_size,
                        char *why, size_t why_size)
{
    struct sockaddr_storage real = address->socket;
    socklen_t real_len = sizeof real;
    int yes = 1;
    write_url(&real, address->tls != NULL, url, url_size);
    int fd = socket(address->socket.ss_family, SOCK_STREAM | SOCK_CLOEXEC | SOCK_NONBLOCK, 0);
    /* REUSEADDR: a hub that was just stopped may be started again at once. */
    if (fd < 0 || setsockopt(fd, SOL_SOCKET, SO_REUSEADDR, &yes, sizeof yes) != 0 ||
        bind(fd, (const struct sockaddr *)&address->socket, address->socket_len) != 0 ||
        listen(fd, BACKLOG) != 0 || getsockname(fd, (struct sockaddr *)&real, &real_len) != 0) {
        int error = errno;
        if (fd >= 0) {
            close(fd);
        }
        return explain(error, url, why, why_size);
    }
    write_url(&real, address->tls != NULL, url, url_size);
    *out = fd;
    return OK;
}

uint64_t http_peer_number(const struct sockaddr *address)
{
    enum { MAPPED_AT = 12 }; /* ::ffff:a.b.c.d */
    uint64_t first = 0;
    uint32_t ipv4 = 0;
    if (address->sa_family == AF_INET) {
        struct sockaddr_in internet;
        memcpy(&internet, address, sizeof internet);
        return ntohl(internet.sin_addr.s_addr);
    }
    struct sockaddr_in6 internet;
    memcpy(&internet, address, sizeof internet);
    if (IN6_IS_ADDR_V4MAPPED(&internet.sin6_addr)) {
        memcpy(&ipv4, internet.sin6_addr.s6_addr + MAPPED_AT, sizeof ipv4);
        return ntohl(ipv4);
    }
    memcpy(&first, internet.sin6_addr.s6_addr, sizeof first);
    return first;
}

unsigned http_connections_fit(unsigned wanted)
{
    struct rlimit limit;
    rlim_t needed = (rlim_t)wanted + FILES;
    if (getrlimit(RLIMIT_NOFILE, &limit) != 0 || limit.rlim_cur >= needed) {
        return wanted;
    }
    rlim_t before = limit.rlim_cur;
    limit.rlim_cur = limit.rlim_max < needed ? limit.rlim_max : needed;
    if (setrlimit(RLIMIT_NOFILE, &limit) != 0) {
        limit.rlim_cur = before;
    }
    if (limit.rlim_cur >= needed) {
        return wanted;
    }
    unsigned fit = limit.rlim_cur > 2 * FILES ? (unsigned)limit.rlim_cur - FILES : FILES;
    LOG_WARN("limited to %u connections, because this process may open only %llu files; raise "
             "its open-file limit",
             fit, (unsigned long long)limit.rlim_cur);
    return fit;
}
