#include "core/domain/turn.h"

#include <assert.h>
#include <stdbool.h>

void turns_begin(struct turns *turns, const struct bookable *bookable, int32_t length_s)
{
    *turns = (struct turns){.turn_s = bookable->turn_s};
    if (turns->turn_s > 0) {
        int32_t n = length_s / turns->turn_s;
        turns->n = n < 1 ? 1 : n > TURNS_MAX ? TURNS_MAX : n;
        turns->at_once = (bookable->capacity + turns->n - 1) / turns->n;
    }
}

static int32_t turn_of(const struct turns *turns, int32_t after_s)
{
    int32_t turn = after_s < 0 ? 0 : after_s / turns->turn_s;
    return turn < turns->n ? turn : turns->n - 1;
}

void turns_take(struct turns *turns, int32_t after_s, int32_t seats)
{
    assert(turns->n > 0);
    for (int32_t turn = turn_of(turns, after_s); seats > 0; turn++) {
        int32_t room = turn + 1 < turns->n ? turns->at_once - turns->load[turn] : seats;
        int32_t taken = room < 0 ? 0 : room < seats ? room : seats;
        turns->load[turn] += taken;
        seats -= taken;
    }
}

static bool fits(const struct turns *turns, int32_t turn, int32_t seats)
{
    for (; seats > 0 && turn < turns->n && turns->load[turn] < turns->at_once; turn++) {
        seats -= turns->at_once - turns->load[turn];
    }
    return seats <= 0;
}

bool turns_have_room(const struct turns *turns, int32_t seats, int32_t after_s)
{
    return turns->n > 0 && after_s >= 0 && after_s % turns->turn_s == 0 &&
           fits(turns, after_s / turns->turn_s, seats > 0 ? seats : 1);
}

static int32_t find_from(const struct turns *turns, int32_t seats, instant from_s)
{
    for (int32_t turn = 0; turn < turns->n; turn++) {
        if ((instant)turn * turns->turn_s >= from_s && fits(turns, turn, seats)) {
            return turn * turns->turn_s;
        }
    }
    return TURN_NONE;
}

static instant find_earliest(const struct turns *turns, instant late_s, bool is_there)
{
    return is_there && turns->n > 0 && late_s > 0 && late_s < DAY_S
               ? (instant)turn_of(turns, (int32_t)late_s) * turns->turn_s
               : late_s;
}

int32_t turns_give(const struct turns *turns, int32_t seats, instant wanted_s, instant late_s,
                   bool is_there)
{
    int32_t turn_s = find_from(turns, seats, wanted_s > late_s ? wanted_s : late_s);
    turn_s = turn_s != TURN_NONE ? turn_s : find_from(turns, seats, late_s);
    return turn_s != TURN_NONE ? turn_s
                               : find_from(turns, seats, find_earliest(turns, late_s, is_there));
}

static int32_t count_free(const struct turns *turns, int32_t turn, instant from_s)
{
    bool is_free = (instant)turn * turns->turn_s >= from_s && turns->load[turn] < turns->at_once;
    return is_free ? turns->at_once - turns->load[turn] : 0;
}

int32_t turns_count_room(const struct turns *turns, instant late_s, bool is_there)
{
    int32_t most = 0, in_a_row = 0;
    for (int32_t turn = 0; turn < turns->n; turn++) {
        int32_t room = count_free(turns, turn, find_earliest(turns, late_s, is_there));
        in_a_row = room > 0 ? in_a_row + room : 0;
        most = in_a_row > most ? in_a_row : most;
    }
    return most;
}

int32_t turns_count_free(const struct turns *turns, instant late_s, bool is_there)
{
    int32_t all = 0;
    for (int32_t turn = 0; turn < turns->n; turn++) {
        all += count_free(turns, turn, find_earliest(turns, late_s, is_there));
    }
    return all;
}

static int32_t first_from(const struct turns *turns, int32_t earliest_s)
{
    return turn_of(turns, earliest_s + turns->turn_s - 1);
}

int32_t turns_choose(const struct turns *turns, int32_t seats, int32_t wanted_s, int32_t earliest_s)
{
    assert(turns->n > 0);
    if (wanted_s != TURN_NONE && fits(turns, turn_of(turns, wanted_s), seats)) {
        return turn_of(turns, wanted_s) * turns->turn_s;
    }
    for (int32_t turn = first_from(turns, earliest_s); turn < turns->n; turn++) {
        if (fits(turns, turn, seats)) {
            return turn * turns->turn_s;
        }
    }
    return TURN_NONE;
}

int32_t turns_find_emptiest(const struct turns *turns, int32_t earliest_s)
{
    assert(turns->n > 0);
    int32_t emptiest = first_from(turns, earliest_s);
    for (int32_t turn = emptiest; turn < turns->n; turn++) {
        emptiest = turns->load[turn] < turns->load[emptiest] ? turn : emptiest;
    }
    return emptiest * turns->turn_s;
}
