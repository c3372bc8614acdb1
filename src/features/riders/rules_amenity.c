#include "features/riders/rules_amenity.h"

/* Another terminal's clock may be a little ahead. */
static bool is_recent(const struct amenity_use *use, instant at, instant now)
{
    return at <= now + MINUTE_S && now - at < use->minutes * (instant)MINUTE_S;
}

struct amenity_state amenity_estimate(const struct amenity_use *use,
                                      const struct amenity_facts *facts, instant now)
{
    struct amenity_state state = {.is_full =
                                      facts->full_at != 0 && is_recent(use, facts->full_at, now),
                                  .is_broken = facts->is_broken};
    int32_t there = 0;
    for (size_t i = 0; i < facts->check_ins_len; i++) {
        there += is_recent(use, facts->check_ins[i], now);
    }
    int32_t working = use->places - (facts->is_broken ? 1 : 0);
    if (working > 0 && !state.is_full) {
        int32_t taken = (there * use->percent + 50) / 100;
        state.free = taken < working ? working - taken : 1;
    }
    return state;
}

bool amenity_is_doubted(const struct amenity_use *use, const struct amenity_state *state)
{
    return state->is_broken && use->places <= 1;
}
