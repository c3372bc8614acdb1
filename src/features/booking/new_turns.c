#include "features/booking/new_turns.h"

#include "base/str.h"
#include "core/content/catalogue/catalogue.h"
#include "core/domain/turn.h"

/* Returns whether the booking holds places both before and after a change of the content. A
 * cancelled booking that the change restores does not count, because it gets its time slot together
 * with its places. */
static bool keeps_places(const struct promise *promise, const struct promise_fate *fate)
{
    return !promise->is_off && !fate->is_off &&
           (promise->state == BOOKING_BOOKED || promise->state == BOOKING_CHECKED_IN);
}

/* Returns a time slot with as few people as possible, or TURN_NONE. A shortened session with the
 * same capacity allows more people per slot, but nobody should share one while another is empty. */
static int32_t find_least_crowded(struct turns turns, int32_t seats, instant late_s)
{
    int32_t most = turns.at_once, turn_s = TURN_NONE;
    for (turns.at_once = 1; turn_s == TURN_NONE && turns.at_once <= most; turns.at_once++) {
        turn_s = turns_give(&turns, seats, 0, late_s, false);
    }
    return turn_s;
}

/* Assigns new time slots to the bookings that lack one or whose slot is past the session's end.
 * `all` holds `n` bookings of one session. */
static void decide_session(const struct promise *all, const struct promise_fate *fates, size_t n,
                           const struct session_plan *plan, instant now, struct new_turn *out)
{
    struct turns turns;
    int32_t length_s = (int32_t)(plan->ends_at - plan->starts_at);
    instant late_s = now - plan->starts_at;
    turns_begin(&turns, &plan->series->bookable, length_s);
    for (size_t i = 0; turns.n > 0 && i < n; i++) {
        if (!keeps_places(&all[i], &fates[i])) {
            continue;
        }
        if (all[i].turn_s == TURN_NONE) {
            out[i].is_needed = all[i].state == BOOKING_BOOKED;
        } else if (all[i].turn_s >= length_s) {
            out[i].is_needed = true;
        } else {
            turns_take(&turns, all[i].turn_s, all[i].seats);
        }
    }
    for (size_t i = 0; i < n; i++) {
        if (!out[i].is_needed) {
            out[i].turn_s = TURN_NONE;
        } else if (all[i].turn_s == TURN_NONE) {
            /* A party that had no time slot was told the session's start, so the earliest slot
             * suits it best. */
            out[i].turn_s = turns_give(&turns, all[i].seats, 0, late_s, false);
        } else {
            out[i].turn_s = find_least_crowded(turns, all[i].seats, late_s);
        }
        if (out[i].turn_s != TURN_NONE) {
            turns_take(&turns, out[i].turn_s, all[i].seats);
        }
    }
}

const struct new_turn *new_turns_decide(const struct promises *promises,
                                        const struct promise_fate *fates,
                                        const struct catalogue *catalogue, instant now,
                                        struct arena *arena)
{
    const struct promise *all = promises->all;
    struct new_turn *turns = arena_array(arena, promises->n, sizeof *turns);
    for (size_t first = 0, end = 0; first < promises->n; first = end) {
        struct session_plan plan;
        while (end < promises->n && str_equal(all[end].session, all[first].session)) {
            turns[end++] = (struct new_turn){.turn_s = TURN_NONE};
        }
        if (catalogue_find_session(catalogue, all[first].session, &plan)) {
            decide_session(all + first, fates + first, end - first, &plan, now, turns + first);
        }
    }
    return turns;
}
