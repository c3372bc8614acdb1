#include "ctl/machine/host.h"

#include <arpa/inet.h>
#include <ifaddrs.h>
#include <netinet/in.h>
#include <string.h>

#include "base/str.h"

/* Writes an IP address in its canonical form, without brackets. */
static bool normalise(const char *host, char out[INET6_ADDRSTRLEN])
{
    struct in6_addr bytes;
    size_t len = strlen(host);
    bool is_ipv6 = len > 2 && host[0] == '[' && host[len - 1] == ']';
    int family = is_ipv6 ? AF_INET6 : AF_INET;
    if (!str_copy(out, INET6_ADDRSTRLEN, is_ipv6 ? host + 1 : host)) {
        return false;
    }
    if (is_ipv6) {
        out[len - 2] = '\0';
    }
    return inet_pton(family, out, &bytes) == 1 &&
           inet_ntop(family, &bytes, out, INET6_ADDRSTRLEN) != nullptr;
}

static bool format_interface(const struct ifaddrs *interface, char out[INET6_ADDRSTRLEN])
{
    const void *address = interface->ifa_addr;
    const struct sockaddr_in *ipv4 = address;
    const struct sockaddr_in6 *ipv6 = address;
    int family = address != nullptr ? interface->ifa_addr->sa_family : AF_UNSPEC;
    if (family == AF_INET) {
        return inet_ntop(family, &ipv4->sin_addr, out, INET6_ADDRSTRLEN) != nullptr;
    }
    return family == AF_INET6 &&
           inet_ntop(family, &ipv6->sin6_addr, out, INET6_ADDRSTRLEN) != nullptr;
}

static bool is_outward_ipv4(const char *address)
{
    return strchr(address, ':') == nullptr && !str_starts(address, "127.") &&
           !str_starts(address, "169.254.");
}

/* Looks for the address `wanted` among this machine's interfaces, or for any address that other
 * machines can reach if `wanted` is NULL. */
static bool find_interface(const char *wanted, char out[INET6_ADDRSTRLEN])
{
    struct ifaddrs *all = nullptr;
    bool is_found = false;
    if (getifaddrs(&all) != 0) {
        return false;
    }
    for (const struct ifaddrs *one = all; one != nullptr && !is_found; one = one->ifa_next) {
        is_found = format_interface(one, out) &&
                   (wanted != nullptr ? str_equal(out, wanted) : is_outward_ipv4(out));
    }
    freeifaddrs(all);
    return is_found;
}

bool host_is_numeric(const char *host)
{
    char address[INET6_ADDRSTRLEN];
    return normalise(host, address);
}

bool host_is_local(const char *host)
{
    char wanted[INET6_ADDRSTRLEN], found[INET6_ADDRSTRLEN];
    return normalise(host, wanted) && find_interface(wanted, found);
}

const char *host_guess(struct arena *arena)
{
    char found[INET6_ADDRSTRLEN];
    return find_interface(nullptr, found) ? arena_strdup(arena, found) : "";
}

const char *host_of(struct arena *arena, const char *address)
{
    const char *scheme_end = strstr(address, "://");
    const char *host = scheme_end != nullptr ? scheme_end + strlen("://") : address;
    const char *bracket = host[0] == '[' ? strchr(host, ']') : nullptr;
    return arena_strndup(arena, host,
                         bracket != nullptr ? (size_t)(bracket + 1 - host) : strcspn(host, ":/"));
}
