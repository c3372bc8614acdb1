/* Lists the coming bookings, and works out the effect of a timetable on each. The hub applies these
 * results when the content changes, and the editor's review counts them before the content is
 * published. */
#ifndef FEATURES_BOOKING_PROMISE_H
#define FEATURES_BOOKING_PROMISE_H

#include "core/domain/booking.h"
#include "core/store/store.h"

struct promise {
    const char *ticket, *programme, *session;
    const char *place, *cost; /* in Chinese */
    instant starts_at, ends_at;
    enum booking_state state; /* for a cancelled booking, the state to which it would return */
    int32_t seats, turn_s;
    bool has_turns; /* whether the session has time slots */
    /* the number of a room's slots that are booked; 1 for an activity */
    int32_t slots;
    bool is_off; /* The holder's ticket says that the session is called off. */
    /* True if the booking was made on a phone. Filled in only if the session has a waiting list. */
    bool is_by_phone;
    int32_t capacity, hub_left; /* the session's places, and those left in the hub's pool */
    int32_t phone_share;        /* the session's places that phones may book */
};

struct promises {
    const struct promise *all; /* by session, and then in the order of booking */
    size_t n;
    const struct session_off *offs; /* the sessions that staff have called off */
    size_t offs_n;
};
/* Reads the bookings that end after `now` into the arena. Only the hub knows all of them. */
struct promises promise_read(struct store *store, instant now, struct arena *arena);

struct promise_fate {
    bool is_off;
    /* The session is called off, but the holder has come and stays checked in. */
    bool is_cut_short;
    /* The booking stays called off, because another party has the room by now. */
    bool is_given_away;
    instant starts_at, ends_at;
    int32_t slots;
    int32_t capacity, phone_share;
    int32_t turn_s;
    bool has_turns, loses_turn;
    bool is_relocated;
    bool is_repriced;
    bool is_promoted; /* The party is on the waiting list, and there is now room for it. */
};
/* Returns, in the arena, what would become of each booking under this catalogue. */
const struct promise_fate *promise_decide(const struct promises *promises,
                                          const struct catalogue *catalogue, instant now,
                                          struct arena *arena);

/* The most important thing that a booking's holder has to be told after a change of the content. */
enum promise_news {
    PROMISE_KEPT,
    PROMISE_CALLED_OFF,
    PROMISE_RESTORED,
    PROMISE_PROMOTED,
    PROMISE_MOVED,
    PROMISE_RELOCATED,
    PROMISE_NEWS_COUNT,
};
enum promise_news promise_find_news(const struct promise *promise, const struct promise_fate *fate);

#endif
