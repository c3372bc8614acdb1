/* Lists the coming bookings, and works out the effect of a timetable on each. The hub follows new
 * content by these results, and the editor's review counts them before the content is published. */
#ifndef FEATURES_BOOKING_PROMISE_H
#define FEATURES_BOOKING_PROMISE_H

#include "core/domain/booking.h"
#include "core/store/store.h"

struct promise {
    const char *ticket, *programme, *session;
    const char *place, *cost; /* in Chinese */
    instant starts_at, ends_at;
    enum booking_state state; /* of a cancelled booking, the state to which it would return */
    int32_t seats, turn_s;
    bool has_turns;             /* of the session */
    int32_t slots;              /* of a room; 1 for an activity */
    bool is_off;                /* The holder's ticket says that the session is called off. */
    bool is_by_phone;           /* It is read only where somebody waits for the session. */
    int32_t capacity, hub_left; /* of the session */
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
    bool is_cut_short;  /* It is off, but the holder has come and stays checked in. */
    bool is_given_away; /* It stays off, because another party has the room by now. */
    instant starts_at, ends_at;
    int32_t slots;
    int32_t capacity, phone_share;
    int32_t turn_s;
    bool has_turns, loses_turn;
    bool is_relocated;
    bool is_repriced;
    bool is_promoted; /* The party waits, and there is now room for it. */
};
/* Returns one result for each promise, in the arena. */
const struct promise_fate *promise_decide(const struct promises *promises,
                                          const struct catalogue *catalogue, instant now,
                                          struct arena *arena);

/* The most important thing that the holder has to hear. */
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
