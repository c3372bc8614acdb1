#include "features/lending/rules.h"

#include "core/domain/calendar.h"
#include "support/check.h"

/* Wednesday, 25 November 2026, 10:12. */
static instant morning(void)
{
    struct date date;
    CHECK(date_parse("2026-11-25", &date));
    return instant_of_day(day_of_date(date), 10 * HOUR_S + 12 * MINUTE_S);
}

static void test_due(void)
{
    instant at = morning();
    static const struct {
        struct loan_term term;
        int32_t after_s; /* from midnight of the day on which it was lent */
    } table[] = {
        {{.hours = 2}, 12 * HOUR_S + 30 * MINUTE_S},
        {{.hours = 24}, DAY_S + 10 * HOUR_S + 30 * MINUTE_S},
        {{.days = 1}, 2 * DAY_S - MINUTE_S},
        {{.days = 30}, 31 * DAY_S - MINUTE_S},
    };
    for (size_t i = 0; i < sizeof table / sizeof table[0]; i++) {
        CHECK_INT(loan_due(&table[i].term, at) - instant_of_day(day_of_instant(at), 0),
                  table[i].after_s);
    }
    /* On the half hour it is that one. */
    CHECK_INT(loan_due(&table[0].term, at - 12 * MINUTE_S), at - 12 * MINUTE_S + 2 * HOUR_S);
}

static void test_pause(void)
{
    static const struct loan_term term = {.days = 3, .pause_after_days = 7, .pause_days = 7};
    static const struct loan_term mild = {.days = 3};
    instant due = morning(), begins = due + 7 * DAY_S, ends = begins + 7 * DAY_S;
    CHECK_INT(loan_pause_end(&term, due, 0, begins - 1), 0);
    CHECK_INT(loan_pause_end(&term, due, 0, begins), ends);
    CHECK_INT(loan_pause_end(&term, due, 0, ends - 1), ends);
    CHECK_INT(loan_pause_end(&term, due, 0, ends), 0);
    CHECK_INT(loan_pause_end(&term, due, begins, begins + 1), 0);
    CHECK_INT(loan_pause_end(&term, due, begins + 1, begins + 2), ends);
    CHECK_INT(loan_pause_end(&mild, due, 0, ends), 0);
}

/* Whatever is said of a thing, in whatever order: all changes add up to whether it lies there. */
static void test_delta(void)
{
    for (int a = 0; a < THING_COUNTED; a++) {
        for (int b = 0; b < THING_COUNTED; b++) {
            for (int c = 0; c < THING_COUNTED; c++) {
                int32_t sum = thing_delta((enum thing_act)a, -1) +
                              thing_delta((enum thing_act)b, a) + thing_delta((enum thing_act)c, b);
                CHECK_INT(sum, (c == THING_BACK) - (a != THING_BACK));
            }
        }
    }
    CHECK_INT(thing_delta(THING_LENT, -1), -1);
    CHECK_INT(thing_delta(THING_LENT, THING_LENT), 0);
    CHECK_INT(thing_delta(THING_BACK, THING_BACK), 0);
    CHECK_INT(thing_delta(THING_BROKEN, THING_BACK), -1);
    CHECK_INT(thing_delta_counted(THING_BACK) + thing_delta_counted(THING_LENT), 0);
    CHECK_INT(thing_delta_counted(THING_BROKEN), 0);
}

static void test_words(void)
{
    for (int act = 0; act < THING_ACT_COUNT; act++) {
        CHECK_INT(thing_act_parse(thing_act_word((enum thing_act)act)), act);
    }
    CHECK_INT(thing_act_parse("stolen"), -1);
}

int main(void)
{
    test_due();
    test_pause();
    test_delta();
    test_words();
    return check_done();
}
