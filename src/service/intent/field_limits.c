#include "service/intent/field_limits.h"

enum { TEXT_MAX_DEFAULT = 60, NUMBER_MAX_DEFAULT = 99 };

int32_t field_text_most(const struct field *field)
{
    return field->max > 0 ? field->max : TEXT_MAX_DEFAULT;
}

int32_t field_number_most(const struct field *field)
{
    return field->max > field->min ? field->max : NUMBER_MAX_DEFAULT;
}

size_t field_list_days(const struct field *field, const struct calendar *calendar, day_number today,
                       day_number out[FIELD_DAYS_MAX])
{
    size_t n = 0;
    int32_t ahead = 0;
    for (int32_t d = 0; d < FIELD_DAYS_MAX && ahead <= field->max; d++) {
        bool works = calendar_is_working_day(calendar, today + d);
        ahead = field->counts_working_days ? ahead + (d > 0 && works) : d;
        if (ahead >= field->min && ahead <= field->max && (works || !field->counts_working_days)) {
            out[n++] = today + d;
        }
    }
    return n;
}

int field_count_halfdays(const struct field *field)
{
    return field->max > 0 && field->max < FIELD_HALFDAYS_MAX / 2 ? 2 * (int)field->max
                                                                 : FIELD_HALFDAYS_MAX;
}

bool halfday_is_past(int halfday, instant now)
{
    return halfday < 2 && second_of_instant(now) >= (halfday == 1 ? 12 : 8) * HOUR_S;
}
