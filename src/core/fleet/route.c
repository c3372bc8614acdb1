#include "core/fleet/route.h"

#include <string.h>
#include <strings.h>

static size_t len_without_slash(const char *url)
{
    size_t len = strlen(url);
    return len > 0 && url[len - 1] == '/' ? len - 1 : len;
}

/* -1: nowhere. */
static int place_of(const struct route *route, const char *url)
{
    size_t len = len_without_slash(url);
    for (int i = 0; i < route->n; i++) {
        if (strlen(route->urls[i]) == len && strncasecmp(route->urls[i], url, len) == 0) {
            return i;
        }
    }
    return -1;
}

void route_follow(struct route *route, const struct route_sources *sources)
{
    const char *all[ROUTE_MAX] = {sources->own, sources->told->first, sources->told->reserve,
                                  sources->scanned->first, sources->scanned->reserve};
    struct route next = {0};
    for (int i = 0; i < ROUTE_MAX; i++) {
        if (all[i] != NULL && address_is_valid(all[i]) && place_of(&next, all[i]) < 0) {
            memcpy(next.urls[next.n++], all[i], len_without_slash(all[i]));
        }
    }
    int at = place_of(&next, route_url(route));
    next.at = at < 0 ? 0 : at;
    next.has_credit = at >= 0 && route->has_credit;
    *route = next;
}

const char *route_url(const struct route *route)
{
    return route->urls[route->at];
}

void route_turn_to(struct route *route, const char *url)
{
    int at = place_of(route, url);
    if (at >= 0) {
        route->at = at;
        route->has_credit = false;
    }
}

void route_answered(struct route *route)
{
    route->has_credit = true;
}

void route_failed(struct route *route)
{
    if (!route->has_credit && route->n > 0) {
        route->at = (route->at + 1) % route->n;
    }
    route->has_credit = false;
}
