/* Who is at the hub's TLS port beside its terminals, none with a session: some say nothing, some a
 * byte now and then, some never end a large body, some send one large body after the other. */
#ifndef BENCH_CROWD_H
#define BENCH_CROWD_H

enum {
    CROWD_MUTE = 50,
    CROWD_SLOW = 50,
    CROWD_UNFINISHED = 70, /* nearly 1 MiB each: more than the hub keeps of all bodies together */
    CROWD_LARGE = 4,       /* 1 MiB of JSON, every other one more than is allowed */
    CROWD_LARGE_PAUSE_MS = 250,
};

struct crowd;
/* On a thread of its own; returns when all are in their places. */
struct crowd *crowd_start(unsigned port);
/* Returns how many large bodies were answered. */
int crowd_end(struct crowd *crowd);

#endif
