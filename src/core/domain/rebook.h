/* Changing a booking (改时间, 改人数): the same ticket for another date of its series, or for more
 * or fewer people. All or nothing: nobody gives up the place they have for one on a waiting list,
 * so whoever asks for what is full keeps what was booked. Pure, as booking.h. */
#ifndef CORE_DOMAIN_REBOOK_H
#define CORE_DOMAIN_REBOOK_H

#include <stdbool.h>
#include <stdint.h>

#include "core/domain/booking.h"

struct rebook_facts {
    struct booking_move_facts held; /* what they have */
    int32_t held_seats;
    bool is_same_session;
    bool is_same_series; /* or an alternative to it */
    bool is_outdated;    /* they have changed it again since, elsewhere */
    /* The session they want, which may be the one they have; this booking is none of its contact's.
     */
    struct booking_facts to;
};

/* Staff may move a booking into an event that is under way, as they may let somebody in there. */
bool rebook_joins_late(const struct booking_facts *to, bool is_room, instant now);

/* What may be cancelled may be changed. Fewer people are always possible; all else by the rules of
 * booking, with the places that are held already counted as free. A phone may change any booking,
 * within the phones' share of the places. Who waits for a place may go on
 * waiting with more people if the list has room, and leaves it only for a place. FULL: `left` is
 * what a smaller party could have. */
struct verdict rebook_judge(const struct rebook_facts *facts, int32_t seats, instant judged_at);

#endif
