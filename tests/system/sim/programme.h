/* What the simulated station offers: small content, made so that places run out, lists fill, pools
 * move and times pass within a short history. */
#ifndef SYSTEM_SIM_PROGRAMME_H
#define SYSTEM_SIM_PROGRAMME_H

#include <stddef.h>
#include <stdint.h>

#include "base/buf.h"
#include "base/instant.h"
#include "core/domain/session.h"

#include "rng.h"

/* A body for OP_PUBLISH: revision n. Later ones differ in a text, and some move sessions or call
 * them off. */
void programme_publish_body(int64_t revision, bool has_cases, struct buf *out);

struct session_pick {
    char id[CONTENT_ID_SIZE];
    instant starts_at;
    int32_t party_max;
    bool is_time_said; /* the booking carries starts_at, which a hub without the activity needs */
    instant ends_at;   /* If not 0, the booking also carries this and the next two. */
    int32_t slots;
    char where[32];
    instant chosen_at; /* the turn that the visitor asks for, or 0 */
};

/* Appends the members of a booking that say what the visitor has read. */
void programme_put_read(const struct session_pick *pick, struct buf *body);

/* A session that lies ahead at `now`, sometimes one that is over or not open yet. Early ones and
 * scarce ones more often. */
struct session_pick programme_pick_session(struct rng *rng, instant now);

/* A slot with one place, another for each `which`. */
struct session_pick programme_scarce_session(uint64_t which, instant now);

struct request_pick {
    const char *kind;
    const char *urgency;
    const char *grid;
};
struct request_pick programme_pick_request(struct rng *rng, uint64_t seed);

/* The events that serve people in turns. Where a party can be two, one is served at a time. */
enum { TURNED_COUNT = 2, TURNED_STARTS_H = 10, TURNED_HOURS = 2 };
extern const struct turned {
    const char *id;
    int32_t turn_minutes, at_once, party_max;
} turneds[TURNED_COUNT];

/* What both stations lend. */
enum { LENT_PICKS = 6 };
extern const struct lent_pick {
    const char *id, *station, *group;
    int32_t count;
    bool is_scanned, is_supply;
} lent[LENT_PICKS];

#endif
