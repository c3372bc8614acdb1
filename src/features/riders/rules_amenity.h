/* What is free of seats, sockets and lockers. No sensor knows: it is estimated from check-ins, and
 * whoever stands there may say otherwise. Pure. */
#ifndef FEATURES_RIDERS_RULES_AMENITY_H
#define FEATURES_RIDERS_RULES_AMENITY_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "base/instant.h"

enum { AMENITY_MINUTES_USUAL = 30, AMENITY_MINUTES_MAX = 240 };

struct amenity_use {
    int32_t places;  /* 0: they are not counted */
    int32_t minutes; /* for which one is taken, and for which “full” holds */
    int32_t percent; /* of those who check in take one */
};

struct amenity_facts {
    const instant *check_ins; /* at the station, in any order */
    size_t check_ins_len;
    instant full_at; /* somebody said so then, and nobody otherwise since; 0: nobody */
    bool is_broken;
};

struct amenity_state {
    bool is_full;
    bool is_broken; /* of several places: one of them at least */
    bool is_out;    /* … all of them: staff say so in content */
    int32_t free;   /* about so many; 0: nothing is counted, or it is full */
};
/* An estimate alone never says “full”: it would turn people away from a seat that is there. */
struct amenity_state amenity_estimate(const struct amenity_use *use,
                                      const struct amenity_facts *facts, instant now);
/* Whether a report concerns the whole amenity, and not just one of its several places. */
bool amenity_is_doubted(const struct amenity_use *use, const struct amenity_state *state);

#endif
