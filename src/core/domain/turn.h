/* Times within a session: sixteen haircuts between 8:30 and 11:00 are one session, and each party
 * is given a turn in it, so that nobody sits there for two hours. Pure. */
#ifndef CORE_DOMAIN_TURN_H
#define CORE_DOMAIN_TURN_H

#include <stdint.h>

#include "core/domain/session.h"

enum { TURN_LEAST_MINUTES = 5, TURNS_MAX = 24 * 60 / TURN_LEAST_MINUTES, TURN_NONE = -1 };

struct turns {
    int32_t turn_s;          /* how long one is */
    int32_t n;               /* 0: the session has none */
    int32_t at_once;         /* people a turn: as few as gives everybody one */
    int32_t load[TURNS_MAX]; /* people who have it */
};

/* Nobody has one yet. */
void turns_begin(struct turns *turns, const struct bookable *bookable, int32_t length_s);
/* A party has its turn so long after the start; who does not fit into that one follows in the next.
 * The earlier parties first. */
void turns_take(struct turns *turns, int32_t after_s, int32_t seats);
/* Returns the turn for one more party, in seconds after the start: the first from `wanted_s` on at
 * which its people follow each other, or else the first at all. The session began `late_s` ago, and
 * a turn that has begun goes only to a party that `is_there`. TURN_NONE: it fits nowhere. */
int32_t turns_give(const struct turns *turns, int32_t seats, instant wanted_s, instant late_s,
                   bool is_there);
/* The largest party to which turns_give gives a turn. */
int32_t turns_count_room(const struct turns *turns, instant late_s, bool is_there);
/* All places in the turns that it can give, whether they follow each other or not. */
int32_t turns_count_free(const struct turns *turns, instant late_s, bool is_there);
/* For a party that gets its places back: `wanted_s` (or TURN_NONE) if it fits there, else the first
 * turn from `earliest_s` on at which it does, else TURN_NONE. Releases up to 0.8 gave every turn
 * so.
 */
int32_t turns_choose(const struct turns *turns, int32_t seats, int32_t wanted_s,
                     int32_t earliest_s);
/* Whether a turn begins exactly so long after the start, and the party fits from there on. */
bool turns_have_room(const struct turns *turns, int32_t seats, int32_t after_s);
/* The turn from `earliest_s` on that has the fewest people. Hubs up to release 9652cf89 gave it to
 * a party that did not fit, so a rebuild needs it to replay their verdicts. */
int32_t turns_find_emptiest(const struct turns *turns, int32_t earliest_s);

#endif
