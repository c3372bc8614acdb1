/* The state that the files of the hub's own routes share. */
#ifndef HUB_SERVE_ROUTES_PRIVATE_H
#define HUB_SERVE_ROUTES_PRIVATE_H

#include <pthread.h>
#include <stdatomic.h>

#include "base/arena.h"
#include "hub/route/rate.h"
#include "hub/serve/metrics.h"
#include "hub/serve/routes.h"

enum { ALARM_FORM_MAX = 1024 };

struct routes {
    atomic_bool is_starting;
    struct hub *hub;
    struct shell *shell;
    struct readers *readers;
    struct sender *sender;
    const struct env *env;
    const struct hub_keys *keys;
    const char *tls_word; /* NULL if the hub does not serve TLS itself */
    struct door *door;    /* NULL if the hub serves no staff pages */
    bool is_door_for_all;
    struct dispatch *dispatch; /* NULL if there is no table of further routes */
    struct monitor *monitor;   /* may be NULL */
    uint64_t proxy;
    pthread_mutex_t pages; /* protects the following fields, up to the rate limiter */
    struct store *reader;
    struct arena arena; /* memory for the page that is being written */
    struct rate rate;
    struct op_count *ops;
    atomic_ullong answers[HTTP_CLASSES];
};

/* Sends the answer and counts it for the metrics. */
void routes_answer(struct routes *routes, struct http_request *request,
                   const struct http_answer *said);
/* Answers an alarm's link. The caller holds the mutex `pages`. */
void routes_handle_alarm(struct routes *routes, struct http_request *request);

#endif
