#include "hub/http/http_client.h"

#include <arpa/inet.h>
#include <netinet/in.h>
#include <string.h>

#include "base/hash.h"

bool http_peer_is_loopback(uint64_t peer)
{
    return peer == 0 || peer >> 24 == 127;
}

bool http_client_parse(const char *text, uint64_t *out)
{
    char host[INET6_ADDRSTRLEN];
    struct sockaddr_in four = {.sin_family = AF_INET};
    struct sockaddr_in6 six = {.sin6_family = AF_INET6};
    bool has_one_colon = strchr(text, ':') == strrchr(text, ':');
    const char *start = text + (text[0] == '[' ? 1 : 0);
    size_t len = strcspn(start, has_one_colon ? ": \t" : "] \t");
    if (len >= sizeof host) {
        return false;
    }
    memcpy(host, start, len);
    host[len] = '\0';
    if (inet_pton(AF_INET, host, &four.sin_addr) == 1) {
        *out = http_peer_number((const struct sockaddr *)&four);
        return true;
    }
    if (inet_pton(AF_INET6, host, &six.sin6_addr) == 1) {
        *out = http_peer_number((const struct sockaddr *)&six);
        return true;
    }
    return false;
}

uint64_t http_client(struct http_request *request, uint64_t proxy)
{
    uint64_t peer = http_peer(request);
    const char *via = http_header(request, "X-Forwarded-For");
    if (via == nullptr || !(http_peer_is_loopback(peer) || peer == proxy)) {
        return peer;
    }
    const char *comma = strrchr(via, ',');
    const char *last = comma != nullptr ? comma + 1 : via;
    last += strspn(last, " \t");
    /* Some proxies put a name instead of an IP address into X-Forwarded-For. The name's hash then
     * identifies the client. */
    return http_client_parse(last, &peer) ? peer : hash_text(HASH_BEGIN, last);
}
