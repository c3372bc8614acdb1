/* The state of the television port, as the manager's page about the hall's television needs it. */
#ifndef HUB_WEB_ADMINISTRATION_TELEVISION_H
#define HUB_WEB_ADMINISTRATION_TELEVISION_H

#include <stdatomic.h>

#include "hub/http/http.h"

struct counter;

struct television_listener {
    /* the port's URL as the operator gave it, such as "http://0.0.0.0:8090" */
    char url[HTTP_URL_SIZE];
    atomic_bool is_blocked; /* A television URL has been issued, but the port cannot be opened. */
};

/* Gives the staff pages the television port's state. Call it before the first request. Without it,
 * the page says that this hub serves no television. */
void counter_set_television(struct counter *counter, const struct television_listener *listener);

#endif
