/* Riders at a rest station: the card that a scanner knows them by, and 签到, the check-in. Pure.
 *
 * A plain card is made for a phone number and nothing else, and ends when the number gets another
 * card. A card with saved details does not, because anybody can type a number. Nothing at a station
 * needs a card but what is counted for each person. A check-in says that somebody was there;
 * whoever holds a card counts once a stay, and who has none counts each time. */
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
    CARD_REPLACED, /* or ended by its holder or by staff */
    CARD_EXPIRED,
};

/* The details that a card has saved, as bits. A plain card has none, and fills in nothing. */
enum card_part {
    CARD_PHONE = 1,
    CARD_SURNAME = 2,
    CARD_FULL_NAME = 4,
    CARD_DOOR = 8,
    CARD_OF_RIDER = 16, /* It leads to the riders' home. */
    CARD_CHILD = 32,    /* The bits from this one on count the children. */
    CARD_CHILDREN = 63 * CARD_CHILD,
    CARD_PARTS_ALL = 64 * CARD_CHILD - 1,
};
/* The parts that can still be added to a card with these. */
int card_lacks(int parts);

/* What an errand takes from a card. The values are stored. */
enum card_use { CARD_USE_NONE, CARD_USE_CONTACT, CARD_USE_WITH_DOOR };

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
