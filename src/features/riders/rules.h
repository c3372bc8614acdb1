/* Riders at a rest station: the card that a scanner knows them by, and 签到, the check-in. Pure.
 *
 * A card is made for a phone number and nothing else. One of them is in force for a number: the one
 * made last. Nothing at a station needs a card but what is counted for each person. A check-in
 * says that somebody was there; whoever holds a card counts once a stay, and who has none counts
 * each time. */
#ifndef FEATURES_RIDERS_RULES_H
#define FEATURES_RIDERS_RULES_H

#include <stdbool.h>

#include "core/domain/verdict.h"

enum {
    /* So long a card is in force, and the phone number behind it kept: a rider who comes now and
     * then need not type it every year, and the number of one who went away does not stay. */
    CARD_DAYS = 730,
    /* After so long nobody can tell who was there. */
    PRESENCE_DAYS = 1,
    /* How long a stay is where content does not say. */
    STAY_HOURS = 3,
};

enum card_standing {
    CARD_UNKNOWN, /* not known here (yet) */
    CARD_IN_FORCE,
    CARD_REPLACED, /* another one was made for the same number */
    CARD_EXPIRED,
};

/* ended_at: 0 when no other card has taken its place. */
enum card_standing card_stands(instant made_at, instant ended_at, instant now);

struct presence_facts {
    bool was_there;  /* the same card checked in at this station … */
    instant last_at; /* … then, last before or after */
    int64_t stay_s;
};

/* ACCEPTED, or REFUSED ALREADY_HERE with `until`, when that stay is over. */
struct verdict presence_judge(const struct presence_facts *facts, instant judged_at);

#endif
