/* Tests the first and the last second of every period: of hand-out quotas at a real hub, and of
 * days, weeks, months, quarters and years against the C library's calendar. */
#include <time.h>

#include "features/lending/rules_supply.h"
#include "features/stats/indicators/months.h"
#include "support/check.h"

#include "op_script.h"

static instant midnight(int32_t year, int32_t month, int32_t day)
{
    return instant_of_day(day_of_date((struct date){year, month, day}), 0);
}

static enum reason take(struct script *script, const char *supply, size_t person, instant at)
{
    char members[96];
    snprintf(members, sizeof members, "'item':'%s','group':'%s','n':1", supply, supply);
    script_wait_until(script, at);
    return script_play(script, person, &(struct step){OP_HAND_OUT, members, 1}).reason;
}

/* Tests the boundaries of a quota period that runs from `first` until `next`, with one hand-out
 * allowed for each person. `outside` is the expected reason in the verdict just before and after
 * the period. */
static void test_quota(const char *supply, instant first, instant next, enum reason outside)
{
    enum { EARLY, FIRST, LAST };
    struct script script;
    script_start(&script);
    CHECK_INT(take(&script, supply, EARLY, first - 1), outside);
    CHECK_INT(take(&script, supply, EARLY, first), REASON_NONE);
    CHECK_INT(take(&script, supply, FIRST, first), REASON_NONE);
    CHECK_INT(take(&script, supply, FIRST, first), REASON_QUOTA);
    CHECK_INT(take(&script, supply, FIRST, next - 1), REASON_QUOTA);
    CHECK_INT(take(&script, supply, LAST, next - 1), REASON_NONE);
    CHECK_INT(take(&script, supply, LAST, next - 1), REASON_QUOTA);
    CHECK_INT(take(&script, supply, LAST, next), outside);
    CHECK_INT(take(&script, supply, FIRST, next), outside);
    world_stop(&script.world);
}

static struct tm beijing(instant at)
{
    struct tm parts;
    time_t shifted = (time_t)(at + 8 * (instant)HOUR_S);
    gmtime_r(&shifted, &parts);
    return parts;
}

static void check_second(instant at)
{
    static const enum months_length lengths[] = {A_MONTH, A_QUARTER, A_YEAR};
    struct tm now = beijing(at);
    day_number day = day_of_instant(at);
    CHECK_INT(date_of_day(day).day, now.tm_mday);
    CHECK_INT(instant_of_day(day, second_of_instant(at)), at);
    struct supply_days week = supply_period(&(struct supply_terms){}, PERIOD_WEEK, day);
    CHECK_INT(day - week.first, (now.tm_wday + 6) % 7);
    CHECK_INT(week.last - week.first, 6);
    for (size_t i = 0; i < sizeof lengths / sizeof lengths[0]; i++) {
        int length = (int)lengths[i];
        struct months months = months_around(day, lengths[i]);
        struct tm first = beijing(instant_of_day(months.first, 0));
        struct tm next = beijing(instant_of_day(months.last + 1, 0));
        CHECK(first.tm_year == now.tm_year && first.tm_mon == now.tm_mon / length * length);
        CHECK(first.tm_mday == 1 && next.tm_mday == 1);
        CHECK_INT((next.tm_year - first.tm_year) * 12 + next.tm_mon - first.tm_mon, length);
        CHECK_INT(months_move(months, length).first, months.last + 1);
    }
}

int main(void)
{
    static_assert(PERIOD_COUNT == 3, "each period of a quota needs a line here");
    test_quota("daily", midnight(2026, 11, 26), midnight(2026, 11, 27), REASON_NONE);
    test_quota("weekly", midnight(2026, 12, 28), midnight(2027, 1, 4), REASON_NONE);
    test_quota("winter", midnight(2026, 12, 1), midnight(2027, 3, 1), REASON_CLOSED);
    test_quota("yearly", midnight(2027, 1, 1), midnight(2028, 1, 1), REASON_NONE);
    for (instant at = midnight(2026, 1, 1); at < midnight(2030, 1, 2); at += DAY_S) {
        check_second(at - 1);
        check_second(at);
    }
    return check_done();
}
