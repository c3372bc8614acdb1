/* The counter's pages (hub/web/counter.h) at the hub's HTTP: requests in, answers out. What takes
 * time goes on after the request's own thread has left it. Pages and files are made by the readers
 * (hub/threads/readers.h), where each member of staff has a lane; changes are made by the writer
 * thread. Signing in has a thread of its own, which also waits before it says no, so that nobody
 * learns anything from how long that took. The door also stores the logins: at once when one begins
 * or ends, and otherwise once a minute if anybody has clicked.
 *
 * Staff may share one address with each other and with strangers, so nothing is limited by address
 * for a request that brings a login, a real badge or another proof of a colleague. */
#ifndef HUB_SERVE_DOOR_H
#define HUB_SERVE_DOOR_H

#include <stdatomic.h>

#include "base/env.h"
#include "hub/http/http.h"
#include "hub/route/rate.h"
#include "hub/threads/pulses.h"
#include "hub/threads/readers.h"
#include "hub/threads/shell.h"
#include "hub/web/counter.h"

enum {
    DOOR_FORM_MAX = 16 * 1024, /* a note of NOTE_MAX bytes, each sent as three */
    DOOR_WAIT_MS = 1000,       /* a sign-in that fails is answered after so long */
    DOOR_PINS_EACH_MAX = 8,    /* PINs of one member that wait to be checked */
    DOOR_WRITES_MAX = 32,      /* of the writer's queue; the rest of it is left to the kiosks */
};

struct door;

/* All outlive the door. Its thread begins with the first who signs in. */
void door_init(struct shell *shell, struct readers *readers, struct counter *counter,
               struct pulses *pulses, const struct env *env, struct door **out);
/* How the pulses answer the requests that the door has given them to hold. */
pulses_answer door_answer_pulse;
/* Where answers are counted by the first digit of their status, as others are
 * (hub/serve/metrics.h). Before anybody asks. */
void door_count_in(struct door *door, atomic_ullong *answers);
/* Ends the thread; the readers answer whoever still waited for it. Call it after the writer has
 * ended and before the readers do. */
void door_end(struct door *door);
void door_destroy(struct door *door);

/* Starts the thread at once, so that logins from before a restart end on time. */
void door_begin_tidying(struct door *door);

/* The reader and the rate belong to the door during door_handle. */
struct door_arrival {
    struct store *reader;
    struct rate *rate;
    uint64_t client; /* the address, also behind a proxy */
    bool is_for_all; /* by the operator's word and not by content */
};

void door_handle(struct door *door, struct http_request *request,
                 const struct door_arrival *arrival);
/* Whether the request has the cookie of a current login. It reads no database. */
bool door_has_login(struct door *door, struct http_request *request);

#endif
