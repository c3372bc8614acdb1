/* The times that a visitor can choose within a session (core/domain/turn.h). Only the hub knows
 * which turns are taken, so a kiosk asks it. */
#ifndef FEATURES_BOOKING_FREE_TURNS_H
#define FEATURES_BOOKING_FREE_TURNS_H

#include "core/domain/booking.h"
#include "core/domain/turn.h"
#include "core/store/store.h"

struct buf;
struct json_t;

/* How many people begin at each time. It names nobody. */
struct taken_turns {
    struct turn_start {
        int32_t after_s, seats;
    } all[TURNS_MAX];
    size_t n;
};

/* Hub: reads them from the session's bookings. */
void taken_turns_read(struct store *store, const char *session, struct taken_turns *out);
/* Hub: appends the answer to a kiosk's question "turns": {"turns": [[AFTER_S, SEATS], …]}. */
void taken_turns_put(struct store *store, const char *session, struct buf *out);
/* Reads that answer. False: it is none. */
bool taken_turns_parse(const struct json_t *answer, struct taken_turns *out);

/* Hub: reads the turns of the facts' session, without the ticket `except`. For a party that is
 * there after the start, only the people who have come count of a party that is checked in. */
void free_turns_read(struct store *store, const char *session, const struct bookable *bookable,
                     const struct booking_facts *facts, const char *except, instant now,
                     struct turns *out);
/* Notes in the facts which parties fit into those turns at `now`. */
void free_turns_limit(const struct turns *turns, instant now, struct booking_facts *facts);
/* Does both for a page that offers the session. A kiosk does not know the turns, and does nothing.
 */
void free_turns_gather(struct store *store, const char *session, const struct bookable *bookable,
                       instant now, struct booking_facts *facts);

struct turn_seeker {
    const struct bookable *bookable;
    instant starts_at, ends_at; /* of the session */
    int32_t seats;
    instant own_at; /* the turn that the party has in this session and would give up, or 0 */
    int32_t own_seats;
    instant now;
};
/* Lists the starts that have not passed and at which the party fits, and returns their number. */
size_t free_turns_list(const struct taken_turns *taken, const struct turn_seeker *seeker,
                       instant out[TURNS_MAX]);
bool free_turns_include(const struct taken_turns *taken, const struct turn_seeker *seeker,
                        instant at);

#endif
