/* Assigns new turns (appointment times within a session) after a change of content, to bookings
 * whose turn lies after the new end, or that were made before their session had turns. */
#ifndef FEATURES_BOOKING_NEW_TURNS_H
#define FEATURES_BOOKING_NEW_TURNS_H

#include "features/booking/promise.h"

struct new_turn {
    bool is_needed;
    int32_t turn_s; /* TURN_NONE if the party fits into no time slot. */
};

/* Returns the new time slot for each booking in `promises`, in the arena. The earlier bookings are
 * served first. */
const struct new_turn *new_turns_decide(const struct promises *promises,
                                        const struct promise_fate *fates,
                                        const struct catalogue *catalogue, instant now,
                                        struct arena *arena);

/* Gives the booking the time slot `turn_s` in a session that will start at `starts_at`, and tells
 * the holder if that changes the holder's time. Defined in change.c. */
struct application;
struct booking_row;
void change_give_turn(struct application *application, const char *ticket,
                      const struct booking_row *row, instant starts_at, int32_t turn_s);

#endif
