/* 队伍建设 is a card index: one card for each person in a post, and one for each routine of a
 * station or grid. A station has some hundreds, so pages read them all and filter. Terminals have
 * them too, and lay what they did themselves over them until the hub has judged it.
 *
 * Ops. Each has `station` and `by`, an officer or head there; PERSON is the hexadecimal id of the
 * op that added them, DAY is YYYY-MM-DD and not in the future, other ids are the roster's or
 * places'. roster_add     post, with what its level needs of grid, estate, building and unit;
 * background; way (ROSTER_WAY_LIST); [member] who signs in; [from] the ticket of their offer.
 *                  Envelope {name, phone}, which only a member may lack
 *   roster_change  person, and any of: post with its place, background, way, member ("": none),
 *                  able or unable: an ability. An envelope takes the place of the one before
 *   roster_end     person, [warden] (features/wardens/link.h)
 *   roster_train   course, day, people [PERSON…], [undo: true]
 *   roster_done    routine, day, grid where each has its own, [undo: true]
 *
 * A person's notes are those of roster_add, `since` (a day_number), `abilities` {ID: true} and
 * `courses` {ID: [day_number…]}; a routine's are `days`. Days ascend. */
#ifndef FEATURES_ROSTER_CARD_H
#define FEATURES_ROSTER_CARD_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "base/arena.h"
#include "core/domain/calendar.h"
#include "core/domain/op.h"
#include "core/store/mechanism.h"

#define ROSTER_WAY_LIST(X) X(SELF, "self") X(RECOMMENDED, "recommended") X(APPOINTED, "appointed")

enum {
    ROSTER_CARD_ID_SIZE = 72,
    ROSTER_ERASE_DAYS = 30, /* after somebody has left */
    ROSTER_AT_ONCE = 60,    /* people of one roster_train */
};

struct roster_card {
    char id[ROSTER_CARD_ID_SIZE];
    char station[KIOSK_ID_SIZE];
    struct json_t *notes; /* owned */
    int64_t sealed;
    instant ended_at;
};

/* False: there is none, and *out is an empty one with this id. Give `notes` back either way. */
bool roster_card_read(struct store *store, const char *id, struct roster_card *out);
/* As this op leaves it; gives `notes` back. */
void roster_card_write(struct application *a, struct roster_card *card);
/* Of a routine's card; grid is "" for the station's. */
void roster_routine_id(const char *station, const char *routine, const char *grid,
                       char out[ROSTER_CARD_ID_SIZE]);

struct roster_people {
    struct roster_card *at; /* in the arena */
    size_t n;
};
/* Returns today's grid of a post. A post in an estate follows it when grids are redrawn. */
const char *roster_place_grid(struct store *store, const char *estate, const char *grid);
/* Who has a post at the station now, with today's grids. End with roster_people_fini. */
struct roster_people roster_people_read(struct store *store, const char *station,
                                        struct arena *arena);
void roster_people_fini(struct roster_people *people);
/* Whether one of them came by the offer with this ticket. */
bool roster_people_came_by(struct roster_people people, const char *ticket);

/* Adds the day to the list under `key`, which keeps the last few, or takes it out. */
void roster_days_set(struct json_t *object, const char *key, day_number day, bool is_in);
bool roster_days_have(const struct json_t *days, day_number day);
/* 0: there is none. */
day_number roster_days_last(const struct json_t *days);

/* For struct mechanism. */
extern const struct replica_row roster_card_rows[];
void roster_card_follow(struct store *store, int64_t op, const struct verdict *verdict);

#endif
