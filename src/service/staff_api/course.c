#include "service/staff_api/course.h"

constexpr int WEEK = 7;

static bool is_among(const struct session_info *info, const struct session_info *first)
{
    bool is_ahead =
        session_is_bookable(info) || info->mark == SESSION_FULL || info->mark == SESSION_WITHDRAWN;
    return is_ahead && (first == nullptr || (info->starts_at >= first->starts_at &&
                                             (info->day - first->day) % WEEK == 0));
}

size_t course_list_dates(const struct agenda *agenda, const struct session_info *first, instant now,
                         const struct session_info *out[BOOKING_DATES_MAX])
{
    size_t n = 0;
    for (size_t i = 0; i < agenda->n && n < BOOKING_DATES_MAX; i++) {
        const struct session_info *info = &agenda->items[i];
        if (is_among(info, first) && info->facts.opens_at <= now) {
            out[n++] = info;
        }
    }
    return n;
}

/* Returns whether the event can be booked for several dates at once. A room cannot, nor can an
 * event with time slots, because its visitors come for a single matter. */
bool course_suits(const struct series *series)
{
    return !series->is_room && series->bookable.turn_s == 0;
}

size_t course_count(const struct agenda *agenda, const struct session_info *first, instant now)
{
    const struct session_info *dates[BOOKING_DATES_MAX];
    size_t n = course_list_dates(agenda, first, now, dates), bookable = 0;
    for (size_t i = 0; i < n; i++) {
        bookable += session_is_bookable(dates[i]);
    }
    bool is_weekly = n > 1 && dates[1]->day - dates[0]->day <= 3 * WEEK;
    return bookable > 1 && is_weekly && course_suits(dates[0]->series) ? bookable : 0;
}
