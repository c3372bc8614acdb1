#include "core/domain/halves.h"

static bool has_staff_on(const struct opening_week *week, unsigned weekdays)
{
    for (int row = MONDAY; row <= SUNDAY; row++) {
        if ((weekdays == 0 || (weekdays >> row & 1) != 0) &&
            week->days[row][OPENING_STAFFED].n > 0) {
            return true;
        }
    }
    return false;
}

unsigned halves_find(const struct opening_week *week, const struct calendar *calendar,
                     struct service_days days, day_number day)
{
    if (week == NULL || !days.are_working || !has_staff_on(week, days.weekday_mask)) {
        return calendar_is_service_day(calendar, days, day) ? HALF_MORNING | HALF_AFTERNOON : 0;
    }
    const struct opening_day *staffed = opening_find_day(week, calendar, day, OPENING_STAFFED);
    unsigned halves = 0;
    /* A morning shift that ends by 13:00 does not count as an afternoon. */
    for (int32_t i = 0; i < staffed->n; i++) {
        halves |= staffed->spans[i].from_s < 12 * HOUR_S ? HALF_MORNING : HALF_AFTERNOON;
        halves |= staffed->spans[i].until_s > 13 * HOUR_S ? HALF_AFTERNOON : 0;
    }
    days.are_working = false;
    return calendar_is_service_day(calendar, days, day) ? halves : 0;
}
