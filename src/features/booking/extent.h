/* The turns of a session (core/domain/turn.h) for people who come without a booking. */
#ifndef FEATURES_BOOKING_EXTENT_H
#define FEATURES_BOOKING_EXTENT_H

#include "core/domain/booking.h"
#include "core/store/store.h"

/* Hub: lowers `pool_left` to the places in the turns that are not over. Returns the start of the
 * turn under way if a party of `seats` fits into no later one but into that, and otherwise 0. */
instant extent_fit_walk_in(struct store *store, const char *session,
                           const struct bookable *bookable, int32_t seats, instant now,
                           struct booking_facts *facts);
/* Hub: lowers `pool_left` likewise for a booking that is moved into the session, and returns the
 * start of its turn. That is never a turn that is over, even if the party fits into no other. */
instant extent_fit_late_move(struct store *store, const char *session,
                             const struct bookable *bookable, int32_t seats, instant now,
                             struct booking_facts *facts);

#endif
