/* A storm: all terminals of a world hold their polls on the hub's own TLS when their lines are cut
 * without a word. All come back in one instant, each with a new connection, a hello and a full
 * request of bookings, fetch what the others did, and hold a poll again. Every tenth loses the
 * answer to its bookings and offers them again. Who is turned away waits as a terminal does.
 *
 * The terminals, and the crowd if there is one, share one core; hub and echo have two. What must
 * not happen ends the program: an op lost or doubled, a connection dropped, a refusal that does not
 * say when to come back. */
#ifndef BENCH_STORM_H
#define BENCH_STORM_H

#include "world.h"

enum storm_kind {
    STORM_ALONE,
    STORM_IN_CROWD, /* crowd.h */
    STORM_ECHO,     /* the same hellos and bookings, said back by bare TLS */
};

struct storm_result {
    double drained_s; /* until each had the verdicts of all its ops */
    double settled_s; /* until each had caught up and the hub held its poll */
    /* Of requests that were taken, but for polls; a new connection's handshake is in it. */
    double p50_s, p99_s, most_s;
    size_t taken, turned_away;
    int ops;   /* of terminals, counted in the database */
    int large; /* bodies of the crowd that were answered */
};

/* The plan has one request for each kiosk. */
void storm_run(const struct world *world, const struct plan *plan, enum storm_kind kind,
               struct storm_result *out);

#endif
