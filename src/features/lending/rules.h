/* Lending. What is scanned or taken from the rack is in somebody's hand already: nothing here
 * refuses, it says until when a thing may be kept and what follows from what was said of it. Pure.
 *
 * A thing with a code of its own is told apart from others, so what happened to it can be put in
 * order whatever came late over a bad line. Umbrellas are only counted. */
#ifndef FEATURES_LENDING_RULES_H
#define FEATURES_LENDING_RULES_H

#include <stdbool.h>
#include <stdint.h>

#include "base/instant.h"

/* What is said of a thing, as a word that is stored. */
#define THING_ACT_LIST(X)                                                                          \
    X(LENT, "lent")                                                                                \
    X(BACK, "back")                                                                                \
    X(BROKEN, "broken")   /* here, and of no use until it is mended */                             \
    X(LOST, "lost")       /* will not come back, as far as anybody knows */                        \
    X(GIVEN, "given")     /* handed out for good */                                                \
    X(COUNTED, "counted") /* by staff: the number from then on */                                  \
    X(MOVED, "moved")     /* from one station to another */

enum thing_act {
#define X(name, word) THING_##name,
    THING_ACT_LIST(X)
#undef X
        THING_ACT_COUNT
};
const char *thing_act_word(enum thing_act act);
/* -1 when word is none of them. */
int thing_act_parse(const char *word);

/* One of hours and days is above 0. */
struct loan_term {
    int32_t hours, days;
    int32_t pause_after_days; /* kept so much longer, … */
    int32_t pause_days;       /* … borrowing rests for so long; 0: never */
};

/* Hours end at the next half hour, since nobody keeps to minutes; days at the end of the last. */
instant loan_due(const struct loan_term *term, instant lent_at);

/* The end of the pause that follows from keeping something so long; 0: there is none at `now`.
 * returned_at: 0 while it is out. The end is known from the beginning, and does not move. */
instant loan_pause_end(const struct loan_term *term, instant due_at, instant returned_at,
                       instant now);

/* By how much the stock of a station changes when this is said of one thing with a code, after
 * `before` was said of it; -1: nothing ever was. Whatever is said twice counts once, so that all
 * changes of a thing add up to whether it lies there. */
int32_t thing_delta(enum thing_act act, int before);
/* The same of one that is only counted. */
int32_t thing_delta_counted(enum thing_act act);

#endif
