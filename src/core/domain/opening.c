#include "core/domain/opening.h"

#include <assert.h>

/* Counting ends here, so that a huge time limit at a rarely staffed station stays cheap. */
enum { AHEAD_DAYS_MAX = 3660 };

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
                                           const struct calendar *calendar, day_number day,
                                           enum opening_kind kind)
{
    if (days_contain(calendar->holidays, calendar->holidays_len, day)) {
        return &week->days[OPENING_HOLIDAYS][kind];
    }
    enum weekday weekday = weekday_of_day(day);
    bool is_shifted = weekday >= SATURDAY && calendar_is_working_day(calendar, day);
    return &week->days[is_shifted && week->has_shifted_as_monday ? MONDAY : weekday][kind];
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
    enum { OFFICE_OPENS_S = 9 * HOUR_S, OFFICE_CLOSES_S = 17 * HOUR_S };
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

/* ---- time limits ---- */

day_number opening_add_working_days(const struct opening_week *week,
                                    const struct calendar *calendar, day_number day, int32_t n)
{
    if (!opening_has_any(week, OPENING_STAFFED)) {
        return calendar_add_working_days(calendar, day, n);
    }
    day_number last = day + AHEAD_DAYS_MAX;
    for (day += n > 0; day < last; day++) {
        if (opening_find_day(week, calendar, day, OPENING_STAFFED)->n > 0 && --n <= 0) {
            break;
        }
    }
    return day;
}

/* A day that is staffed until midnight ends at 23:59, because 0:00 would name the next day. */
static instant find_end(const struct opening_week *week, const struct calendar *calendar,
                        day_number day)
{
    const struct opening_day *staffed = opening_find_day(week, calendar, day, OPENING_STAFFED);
    int32_t end_s = staffed->n > 0 ? staffed->spans[staffed->n - 1].until_s : 0;
    return instant_of_day(day, end_s < DAY_S ? end_s : DAY_S - MINUTE_S);
}

static instant add_staffed_time(const struct opening_week *week, const struct calendar *calendar,
                                instant start, instant left_s)
{
    day_number last = day_of_instant(start) + AHEAD_DAYS_MAX;
    for (day_number day = day_of_instant(start); day < last; day++) {
        const struct opening_day *staffed = opening_find_day(week, calendar, day, OPENING_STAFFED);
        for (int32_t i = 0; i < staffed->n; i++) {
            instant from = instant_of_day(day, staffed->spans[i].from_s);
            instant until = instant_of_day(day, staffed->spans[i].until_s);
            from = from > start ? from : start;
            if (from < until && left_s <= until - from) {
                return from + left_s;
            }
            left_s -= from < until ? until - from : 0;
        }
    }
    return instant_of_day(last, 0);
}

instant opening_due(const struct opening_week *week, const struct calendar *calendar,
                    const struct term *term, instant filed_at)
{
    bool is_staffed = opening_has_any(week, OPENING_STAFFED);
    if (is_staffed && term->unit == TERM_DESK_HOURS) {
        /* Where shifts are short, a few hours must not take longer than one working day. */
        enum { WORKING_DAY_HOURS = 8 };
        int32_t days = (term->n + WORKING_DAY_HOURS - 1) / WORKING_DAY_HOURS;
        instant due = add_staffed_time(week, calendar, filed_at, (instant)term->n * HOUR_S);
        instant latest = find_end(week, calendar,
                                  opening_add_working_days(week, calendar, day_of_instant(filed_at),
                                                           days > 1 ? days : 1));
        return due < latest ? due : latest;
    }
    if (is_staffed && term->unit == TERM_WORKING_DAYS) {
        day_number day = day_of_instant(filed_at);
        day += term->n == 0 && filed_at >= find_end(week, calendar, day);
        return find_end(week, calendar, opening_add_working_days(week, calendar, day, term->n));
    }
    struct desk_hours desk = opening_find_desk(week);
    return term_due(term, calendar, &desk, filed_at);
}
