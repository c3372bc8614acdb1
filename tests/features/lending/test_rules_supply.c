/* Seasons and quotas of hand-outs. */
#include "features/lending/rules_supply.h"
#include "support/check.h"

static day_number day(int year, int month, int of_month)
{
    return day_of_date((struct date){year, month, of_month});
}

static const struct supply_terms winter = {
    .month_mask = 0xC03, .each = 1, .times = 1, .per = PERIOD_SEASON};

static void test_periods(void)
{
    struct supply_days days = supply_period(&winter, PERIOD_SEASON, day(2028, 1, 1));
    CHECK_INT(days.first, day(2027, 11, 1));
    CHECK_INT(days.last, day(2028, 2, 29));
    days = supply_period(&winter, PERIOD_WEEK, day(2027, 1, 3));
    CHECK_INT(days.first, day(2026, 12, 28));
    CHECK_INT(days.last, day(2027, 1, 3));
    struct supply_terms dated = {.from = day(2026, 12, 20)};
    CHECK_INT(supply_period(&dated, PERIOD_SEASON, dated.from).last, day(2026, 12, 31));
    dated.until = day(2027, 2, 5);
    CHECK_INT(supply_period(&dated, PERIOD_SEASON, dated.from).last, dated.until);
    CHECK(!supply_is_in_season(&dated, dated.from - 1));
    struct supply_terms always = {.month_mask = 0xFFF};
    CHECK_INT(supply_period(&always, PERIOD_SEASON, day(2027, 6, 1)).first, day(2027, 1, 1));
}

static void test_verdicts(void)
{
    instant spring = instant_of_day(day(2027, 3, 1), 0);
    struct supply_facts facts = {.left = 1};
    CHECK_INT(supply_judge(&winter, &facts, 1, spring - 1).code, VERDICT_ACCEPTED);
    CHECK_INT(supply_judge(&winter, &facts, 1, spring).reason, REASON_CLOSED);
    CHECK_INT(supply_judge(&winter, &facts, 2, spring - 1).reason, REASON_OUT_OF_STOCK);
    facts.taken = 1;
    CHECK_INT(supply_judge(&winter, &facts, 1, spring - 1).reason, REASON_QUOTA);
    CHECK_INT(supply_judge(&winter, &facts, 1, spring - 1).until, spring);
}

int main(void)
{
    test_periods();
    test_verdicts();
    return check_done();
}
