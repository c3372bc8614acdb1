/* Routes for links that were changed to lower case. The public pages' frame redirects them. */
#include "hub/public/frame/page.h"

static enum route_next show_not_found(struct public_visit *visit)
{
    return public_notice(visit, NOTICE_NOT_FOUND);
}

static const struct public_steps steps = {.read = show_not_found, .is_shown_when_off = true};

const struct route lowercase_links_routes[] = {
    {.path = "/j/", .is_prefix = true, PUBLIC_ROUTE(steps, struct public_visit, 0)},
    {.path = "/r/", .is_prefix = true, PUBLIC_ROUTE(steps, struct public_visit, 0)},
    {.path = "/s/", .is_prefix = true, PUBLIC_ROUTE(steps, struct public_visit, 0)},
    {0},
};
