#include "core/content/catalogue/working_time.h"

/* Counting stops after this many days, so that a huge time limit at a rarely staffed station stays
 * cheap. */
constexpr int AHEAD_DAYS_MAX = 3660;

static struct presence_span find_work(const struct catalogue *catalogue,
                                      const struct station *station, instant from, instant until)
{
    return presence_find_span(catalogue, station, PRESENCE_WORKING, from, until);
}

/* Returns the start of the day's first working time and the end of its last, or zeros. */
static struct presence_span find_day(const struct catalogue *catalogue,
                                     const struct station *station, day_number day)
{
    instant midnight = instant_of_day(day + 1, 0);
    struct presence_span whole = find_work(catalogue, station, midnight - DAY_S, midnight);
    for (struct presence_span span = whole; span.until != 0;
         span = find_work(catalogue, station, span.until, midnight)) {
        whole.until = span.until;
    }
    return whole;
}

day_number working_time_add_days(const struct catalogue *catalogue, const struct station *station,
                                 day_number day, int32_t n)
{
    if (station == nullptr) {
        return calendar_add_working_days(&catalogue->calendar, day, n);
    }
    day_number last = day + AHEAD_DAYS_MAX;
    for (day += n > 0; day < last; day++) {
        if (presence_holds_between(catalogue, station, PRESENCE_WORKING, instant_of_day(day, 0),
                                   instant_of_day(day + 1, 0)) &&
            --n <= 0) {
            break;
        }
    }
    return day;
}

/* Returns the end of the day's working time. A day that is staffed until midnight ends at 23:59,
 * because 0:00 would name the next day. */
static instant find_end(const struct catalogue *catalogue, const struct station *station,
                        day_number day)
{
    instant end = find_day(catalogue, station, day).until, midnight = instant_of_day(day + 1, 0);
    if (end == 0) {
        return midnight - DAY_S;
    }
    return end < midnight ? end : midnight - MINUTE_S;
}

static instant add_days(const struct catalogue *catalogue, const struct station *station,
                        instant start, int32_t n)
{
    day_number day = day_of_instant(start);
    day += n == 0 && start >= find_end(catalogue, station, day);
    return find_end(catalogue, station, working_time_add_days(catalogue, station, day, n));
}

/* Adds working hours to `start`. The result is capped at one working day for every eight hours, so
 * that where shifts are short a few hours do not stretch over several days. */
static instant add_hours(const struct catalogue *catalogue, const struct station *station,
                         instant start, int32_t hours)
{
    constexpr int WORKING_DAY_HOURS = 8;
    int32_t days = (hours + WORKING_DAY_HOURS - 1) / WORKING_DAY_HOURS;
    instant latest = add_days(catalogue, station, start, days > 1 ? days : 1);
    instant left_s = (instant)hours * HOUR_S;
    for (struct presence_span span = find_work(catalogue, station, start, latest); span.until != 0;
         span = find_work(catalogue, station, span.until, latest)) {
        if (left_s <= span.until - span.from) {
            return span.from + left_s;
        }
        left_s -= span.until - span.from;
    }
    return latest;
}

/* Returns whether weekly hours or a closure say exactly when staff are there between `from` and
 * `until`. It is false if staff never come on these weekdays. */
static bool is_exact(const struct station *station, unsigned weekdays, instant from, instant until)
{
    return station != nullptr && station_is_ever_staffed(station, weekdays, from) &&
           (station_find_hours(station, from).week != nullptr ||
            station_find_hours(station, until - 1).week != nullptr ||
            station_find_closure(station, from, until) != nullptr);
}

instant working_time_find_limit(const struct catalogue *catalogue, const struct station *station,
                                const struct term *term, instant filed_at)
{
    if (term->unit == TERM_WORKING_DAYS) {
        return add_days(catalogue, station, filed_at, term->n);
    }
    struct desk_hours desk = station_find_hours(station, filed_at).desk;
    instant due_at = term_due(term, &desk, filed_at);
    return term->unit == TERM_DESK_HOURS && is_exact(station, 0, filed_at, due_at + 1)
               ? add_hours(catalogue, station, filed_at, term->n)
               : due_at;
}

struct presence_span working_time_find_half(day_number day, unsigned half)
{
    enum { MORNING_S = 9 * HOUR_S, AFTERNOON_S = 14 * HOUR_S, HALF_S = 3 * HOUR_S };
    instant from = instant_of_day(day, half == HALF_MORNING ? MORNING_S : AFTERNOON_S);
    return (struct presence_span){from, from + HALF_S};
}

static unsigned find_closed_halves(const struct station *station, day_number day)
{
    unsigned closed = 0;
    for (unsigned half = HALF_MORNING; station != nullptr && half <= HALF_AFTERNOON; half <<= 1) {
        struct presence_span hours = working_time_find_half(day, half);
        closed |= station_find_closure(station, hours.from, hours.until) != nullptr ? half : 0;
    }
    return closed;
}

unsigned working_time_find_halves(const struct catalogue *catalogue, const struct station *station,
                                  struct service_days days, day_number day)
{
    unsigned halves = HALF_MORNING | HALF_AFTERNOON;
    if (days.are_working &&
        is_exact(station, days.weekday_mask, instant_of_day(day, 0), instant_of_day(day + 1, 0))) {
        struct presence_span work = find_day(catalogue, station, day);
        instant noon = instant_of_day(day, DAY_S / 2);
        if (work.until == 0) {
            halves = 0;
        } else if (work.from >= noon) {
            halves = HALF_AFTERNOON;
        } else if (work.until <= noon + HOUR_S) {
            /* A morning shift that ends by 13:00 does not count as an afternoon. */
            halves = HALF_MORNING;
        }
        days.are_working = false;
    }
    halves &= ~find_closed_halves(station, day);
    return calendar_is_service_day(&catalogue->calendar, days, day) ? halves : 0;
}
