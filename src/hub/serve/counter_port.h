/* The HTTPS listener of the staff web page (--counter). Kiosks do not need it, so its failure never
 * ends the hub: the reason is logged and stored for `yizhanctl status` and the staff's list, and
 * the hub tries again, because a network address may appear after the hub has started. Use it from
 * one thread only. */
#ifndef HUB_SERVE_COUNTER_PORT_H
#define HUB_SERVE_COUNTER_PORT_H

#include <limits.h>

#include "core/store/store.h"
#include "hub/http/http.h"
#include "hub/tls/tls_counter.h"

enum { COUNTER_PORT_RETRY_S = 5 };

/* The state of the staff page's HTTPS listener. The caller sets the fields from `option` to
 * `connections_max`, and zeroes the rest. */
struct counter_port {
    /* the value of --counter as typed; NULL if the staff page has no address of its own */
    const char *option;
    const char *db, *key; /* the paths of the database and key file; a NULL key means DB.key */
    const struct env *env;
    struct http_handler handler;
    unsigned connections_max;
    struct http *http; /* NULL while the port is not listening */
    struct tls_counter *tls;
    char authority[2 * PATH_MAX + 32];
    char problem[META_VALUE_MAX]; /* why the port is not listening, or "" */
};

/* Tries to start listening. The certificate authority is not touched unless this machine can listen
 * at the address. Returns whether the address, the certificate's path or the problem has changed;
 * counter_port_note stores these. */
bool counter_port_open(struct counter_port *port);
/* Stores the address, the certificate's path and the problem, for yizhanctl and staff. */
enum status counter_port_note(const struct counter_port *port, struct store *store) MUST_CHECK;

#endif
