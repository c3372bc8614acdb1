#include "core/domain/opening.h"

#include <assert.h>

const char *opening_row_word(int row)
{
    static const char *const words[OPENING_ROWS] = {"mon", "tue", "wed", "thu",
                                                    "fri", "sat", "sun", "holidays"};
    assert(row >= 0 && row < OPENING_ROWS);
    return words[row];
}

const char *opening_kind_word(enum opening_kind kind)
{
    return kind == OPENING_OPEN ? "open" : "staffed";
}

const struct opening_day *opening_find_day(const struct opening_week *week,
                                           const struct calendar *calendar, day_number day)
{
    if (days_contain(calendar->holidays, calendar->holidays_len, day)) {
        return week->days[OPENING_HOLIDAYS];
    }
    enum weekday weekday = weekday_of_day(day);
    bool is_shifted = weekday >= SATURDAY && calendar_is_working_day(calendar, day);
    return week->days[is_shifted && week->has_shifted_as_monday ? MONDAY : weekday];
}

bool opening_day_covers(const struct opening_day *day, int32_t from_s, int32_t until_s)
{
    for (int32_t i = 0; i < day->n; i++) {
        if (day->spans[i].from_s <= from_s && until_s <= day->spans[i].until_s) {
            return true;
        }
    }
    return false;
}

bool opening_day_equal(const struct opening_day *a, const struct opening_day *b)
{
    bool is_equal = a->n == b->n;
    for (int32_t i = 0; is_equal && i < a->n; i++) {
        is_equal =
            a->spans[i].from_s == b->spans[i].from_s && a->spans[i].until_s == b->spans[i].until_s;
    }
    return is_equal;
}

bool opening_has_any(const struct opening_week *week, enum opening_kind kind)
{
    for (int row = MONDAY; row <= SUNDAY; row++) {
        if (week->days[row][kind].n > 0) {
            return true;
        }
    }
    return false;
}

struct desk_hours opening_find_desk(const struct opening_week *week)
{
    constexpr int OFFICE_OPENS_S = 9 * HOUR_S;
    constexpr int OFFICE_CLOSES_S = 17 * HOUR_S;
    struct desk_hours desk = {DAY_S, 0};
    for (int row = MONDAY; row <= SUNDAY; row++) {
        const struct opening_day *day = &week->days[row][OPENING_STAFFED];
        for (int32_t i = 0; i < day->n; i++) {
            struct opening_span span = day->spans[i];
            desk.opens_s = span.from_s < desk.opens_s ? span.from_s : desk.opens_s;
            desk.closes_s = span.until_s > desk.closes_s ? span.until_s : desk.closes_s;
        }
    }
    return desk.closes_s > 0 ? desk : (struct desk_hours){OFFICE_OPENS_S, OFFICE_CLOSES_S};
}
