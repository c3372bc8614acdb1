/* At which address a terminal tries its hub next. It stays where it is answered, and else goes
 * round all that it knows: those the hub has told, and those it was given itself. Pure. */
#ifndef CORE_FLEET_ROUTE_H
#define CORE_FLEET_ROUTE_H

#include <stdbool.h>

#include "core/fleet/address.h"

enum { ROUTE_MAX = 5 };

struct route {
    char urls[ROUTE_MAX][ADDRESS_SIZE]; /* each once, without a slash at its end */
    int n;
    int at;
    bool has_credit; /* the hub has answered there: one lost packet is no reason to leave */
};

struct route_sources {
    const char *own;                 /* --hub, which comes first; NULL: none */
    const struct addresses *told;    /* by the hub */
    const struct addresses *scanned; /* with an enrolment code */
};

/* Takes what is known by now, and stays where it is if that is among it. A route begins as zeros.
 */
void route_follow(struct route *route, const struct route_sources *sources);
/* "": it knows of none. */
const char *route_url(const struct route *route);
/* Nothing happens when that is none of its addresses. */
void route_turn_to(struct route *route, const char *url);
void route_answered(struct route *route);
/* The hub was not there. */
void route_failed(struct route *route);

#endif
