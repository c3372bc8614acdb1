#include "kiosk/link/link_distance.h"

#include <arpa/inet.h>
#include <ifaddrs.h>
#include <linux/if.h>
#include <string.h>

#include "base/str.h"

static const unsigned char *find_bytes(const struct sockaddr *address)
{
    const void *any = address;
    return address->sa_family == AF_INET
               ? (const unsigned char *)&((const struct sockaddr_in *)any)->sin_addr
               : ((const struct sockaddr_in6 *)any)->sin6_addr.s6_addr;
}

enum link_distance link_distance_between(const char *own, const char *hub)
{
    unsigned char mine[sizeof(struct in6_addr)], its[sizeof mine];
    int family = strchr(own, ':') != nullptr ? AF_INET6 : AF_INET;
    size_t len = family == AF_INET ? sizeof(struct in_addr) : sizeof mine;
    struct ifaddrs *all = nullptr;
    if (str_equal(own, hub) || str_starts(hub, "127.") || inet_pton(family, own, mine) != 1 ||
        inet_pton(family, hub, its) != 1 || getifaddrs(&all) != 0) {
        return DISTANCE_NONE;
    }
    bool is_local = false;
    for (const struct ifaddrs *one = all; one != nullptr && !is_local; one = one->ifa_next) {
        is_local = one->ifa_addr != nullptr && one->ifa_netmask != nullptr &&
                   one->ifa_addr->sa_family == family && (one->ifa_flags & IFF_BROADCAST) != 0 &&
                   memcmp(find_bytes(one->ifa_addr), mine, len) == 0;
        for (size_t i = 0; is_local && i < len; i++) {
            is_local = ((mine[i] ^ its[i]) & find_bytes(one->ifa_netmask)[i]) == 0;
        }
    }
    freeifaddrs(all);
    return is_local ? DISTANCE_LOCAL : DISTANCE_FAR;
}
