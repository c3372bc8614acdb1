/* The times that a visitor can choose within a session (core/domain/turn.h). Only the hub knows
 * which turns are taken, so a kiosk asks it. */
#ifndef FEATURES_BOOKING_FREE_TURNS_H
#define FEATURES_BOOKING_FREE_TURNS_H

#include "core/domain/booking.h"
#include "core/domain/turn.h"
#include "core/store/store.h"

struct buf;
struct json_t;

/* How many people begin at each time slot (turn) of a session. It names nobody. */
struct taken_turns {
    struct turn_start {
        int32_t after_s, seats;
    } all[TURNS_MAX];
    size_t n;
};

/* Reads the taken time slots from the session's bookings. Hub only. */
void taken_turns_read(struct store *store, const char *session, struct taken_turns *out);
/* On the hub, appends the session's taken time slots to the response to a kiosk's request "turns",
 * as {"turns": [[AFTER_S, SEATS], …]}. */
void taken_turns_put(struct store *store, const char *session, struct buf *out);
/* Parses the hub's JSON response that taken_turns_put has written. Returns false if `answer` is not
 * such a response. */
bool taken_turns_parse(const struct json_t *answer, struct taken_turns *out);

/* Reads, on the hub, how full each time slot of a session is, leaving out the ticket `except`. If
 * the party that wants to book is at the station after the start, a checked-in party counts only
 * with the people who have come. */
void free_turns_read(struct store *store, const char *session, const struct bookable *bookable,
                     const struct booking_facts *facts, const char *except, instant now,
                     struct turns *out);
/* Notes in the facts how large a party still fits into these time slots at `now`. */
void free_turns_limit(const struct turns *turns, instant now, struct booking_facts *facts);
/* Calls free_turns_read and free_turns_limit, for a page that offers the session. On a kiosk, which
 * does not know the taken slots, it does nothing. */
void free_turns_gather(struct store *store, const char *session, const struct bookable *bookable,
                       instant now, struct booking_facts *facts);

struct turn_seeker {
    const struct bookable *bookable;
    instant starts_at, ends_at; /* the session's start and end */
    int32_t seats;
    instant own_at; /* the time slot that the party has in this session and would give up, or 0 */
    int32_t own_seats;
    instant now;
};
/* Lists the start times of the session's time slots that have not passed and into which the
 * seeker's party fits, and returns how many there are. */
size_t free_turns_list(const struct taken_turns *taken, const struct turn_seeker *seeker,
                       instant out[TURNS_MAX]);
bool free_turns_include(const struct taken_turns *taken, const struct turn_seeker *seeker,
                        instant at);

#endif
