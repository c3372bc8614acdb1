/* Hand-outs: when a supply is given, and how often to one person. Pure. */
#ifndef FEATURES_LENDING_RULES_SUPPLY_H
#define FEATURES_LENDING_RULES_SUPPLY_H

#include <stdbool.h>
#include <stdint.h>

#include "core/domain/calendar.h"
#include "core/domain/content.h"
#include "core/domain/op.h"

/* What a quota counts in. */
#define PERIOD_LIST(X)                                                                             \
    X(DAY, "day")                                                                                  \
    X(WEEK, "week")                                                                                \
    X(SEASON, "season")

#define X(name, word) PERIOD_##name,
enum period { PERIOD_LIST(X) PERIOD_COUNT };
#undef X

struct supply_terms {
    uint32_t month_mask;    /* of every year, bit 0 January; 0: all months */
    day_number from, until; /* the first and the last day; 0: no limit */
    int32_t each;           /* how many one gets at a time */
    int32_t times;          /* a person and period; 0: nobody is asked who they are */
    enum period per;
};

bool supply_is_in_season(const struct supply_terms *terms, day_number day);

struct supply_days {
    day_number first, last;
};
/* The days that count together with this one. A week begins on Monday. A season is the days in a
 * row on which the supply is given; where those have no end, the calendar year. */
struct supply_days supply_period(const struct supply_terms *terms, enum period per, day_number day);

struct supply_facts {
    int32_t left;   /* in stock */
    int32_t taken;  /* times, by this person in the period */
    int32_t number; /* of one here that may not have been collected yet; 0: none */
};
/* ACCEPTED, or REFUSED: CLOSED out of season, QUOTA with `limit`, that number as `rank`, and
 * `until`, when the next period begins, or OUT_OF_STOCK. n: how many are asked for. */
struct verdict supply_judge(const struct supply_terms *terms, const struct supply_facts *facts,
                            int32_t n, instant judged_at);

/* 领取号, 1000 … 9999: stands on slip and sheet, and is called instead of a name. It needs no hub,
 * so two may be the same; the time beside it tells them apart. */
int32_t supply_number(const struct op_id *op);

#endif
