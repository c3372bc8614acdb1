#include "features/lending/rules_supply.h"

enum { ALL_MONTHS = 0xFFF, WEEK_DAYS = 7 };

bool supply_is_in_season(const struct supply_terms *terms, day_number day)
{
    bool is_month =
        terms->month_mask == 0 || (terms->month_mask >> (date_of_day(day).month - 1) & 1);
    return is_month && day >= terms->from && (terms->until == 0 || day <= terms->until);
}

static bool is_same_season(const struct supply_terms *terms, day_number day, day_number other)
{
    bool has_end = (terms->month_mask != 0 && terms->month_mask != ALL_MONTHS) ||
                   (terms->from != 0 && terms->until != 0);
    return supply_is_in_season(terms, other) &&
           (has_end || date_of_day(other).year == date_of_day(day).year);
}

struct supply_days supply_period(const struct supply_terms *terms, enum period per, day_number day)
{
    struct supply_days days = {day, day};
    if (per == PERIOD_WEEK) {
        days.first = day - (day_number)weekday_of_day(day);
        days.last = days.first + WEEK_DAYS - 1;
    }
    while (per == PERIOD_SEASON && is_same_season(terms, day, days.first - 1)) {
        days.first--;
    }
    while (per == PERIOD_SEASON && is_same_season(terms, day, days.last + 1)) {
        days.last++;
    }
    return days;
}

struct verdict supply_judge(const struct supply_terms *terms, const struct supply_facts *facts,
                            int32_t n, instant judged_at)
{
    struct verdict verdict = {.code = VERDICT_REFUSED, .judged_at = judged_at, .left = -1};
    day_number day = day_of_instant(judged_at);
    if (!supply_is_in_season(terms, day)) {
        verdict.reason = REASON_CLOSED;
    } else if (terms->times > 0 && facts->taken >= terms->times) {
        verdict.reason = REASON_QUOTA;
        verdict.limit = terms->times;
        verdict.rank = facts->number;
        verdict.until = instant_of_day(supply_period(terms, terms->per, day).last + 1, 0);
    } else if (facts->left < n) {
        verdict.reason = REASON_OUT_OF_STOCK;
    } else {
        verdict.code = VERDICT_ACCEPTED;
    }
    return verdict;
}

int32_t supply_number(const struct op_id *op)
{
    return 1000 + (op->bytes[0] << 16 | op->bytes[1] << 8 | op->bytes[2]) % 9000;
}
