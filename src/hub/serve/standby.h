/* Keeps a hub on PostgreSQL in standby while it is not the leader. The hub answers every request
 * with "try again" until it gets the lease (lib/postgres/lease.h). */
#ifndef HUB_SERVE_STANDBY_H
#define HUB_SERVE_STANDBY_H

#include <signal.h>

#include "base/env.h"
#include "hub/serve/settings.h"
#include "lib/postgres/lease.h"

struct standby {
    const struct settings *settings;
    const struct env *env;
    const sigset_t *signals;
    /* Whether the database has been reached at least once. Until then, a failure to connect ends
     * the program, because the settings may be wrong. */
    bool has_reached_database;
    bool is_asked_to_end; /* set when one of `signals` arrives */
};

/* Waits in standby. Returns OK once this hub holds the leader's lease, or once a signal has set
 * `is_asked_to_end`. */
enum status standby_wait(struct standby *standby, struct lease *lease, char *why,
                         size_t why_size) MUST_CHECK;
/* Answers a browser with a page that asks to send the same request again. */
void standby_ask_to_reload(struct http_request *request);

#endif
