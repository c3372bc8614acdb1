#include "core/domain/calendar.h"

#include <assert.h>
#include <glib.h>
#include <string.h>

/* GLib counts days from 1 January of year 1, which is its day 1. */
enum { YEAR_MAX = 9999, GLIB_DAY_OF_1970 = 719163 };

/* The instants of years 1 … 9999 at the station; what lies outside is taken for the nearest. */
static const instant instant_min = -62135596800 - STATION_OFFSET_S;
static const instant instant_max = 253402300799 - STATION_OFFSET_S;

static int64_t floor_div(int64_t a, int64_t b)
{
    int64_t quotient = a / b;
    return a % b < 0 ? quotient - 1 : quotient;
}

bool date_is_valid(struct date date)
{
    return date.year >= 1 && date.year <= YEAR_MAX && date.month >= 1 && date.month <= 12 &&
           date.day >= 1 &&
           date.day <= g_date_get_days_in_month((GDateMonth)date.month, (GDateYear)date.year);
}

day_number day_of_date(struct date date)
{
    GDate at = {0};
    assert(date_is_valid(date));
    g_date_set_dmy(&at, (GDateDay)date.day, (GDateMonth)date.month, (GDateYear)date.year);
    return (day_number)g_date_get_julian(&at) - GLIB_DAY_OF_1970;
}

struct date date_of_day(day_number day)
{
    GDate at = {0};
    if (day <= -GLIB_DAY_OF_1970 || day > UINT16_MAX * 365 - GLIB_DAY_OF_1970) {
        return (struct date){0, 1, 1}; /* GLib has no such year, and date_is_valid refuses this. */
    }
    g_date_set_julian(&at, (guint32)(day + GLIB_DAY_OF_1970));
    return (struct date){g_date_get_year(&at), (int32_t)g_date_get_month(&at), g_date_get_day(&at)};
}

enum weekday weekday_of_day(day_number day)
{
    /* 1970-01-01 was a Thursday. */
    int64_t since_monday = (int64_t)day + THURSDAY;
    return (enum weekday)(since_monday - floor_div(since_monday, 7) * 7);
}

static instant instant_clamp(instant at)
{
    if (at < instant_min) {
        return instant_min;
    }
    return at > instant_max ? instant_max : at;
}

day_number day_of_instant(instant at)
{
    return (day_number)floor_div(instant_clamp(at) + STATION_OFFSET_S, DAY_S);
}

int32_t second_of_instant(instant at)
{
    instant local = instant_clamp(at) + STATION_OFFSET_S;
    return (int32_t)(local - floor_div(local, DAY_S) * DAY_S);
}

instant instant_of_day(day_number day, int32_t second_of_day)
{
    return (instant)day * DAY_S + second_of_day - STATION_OFFSET_S;
}

bool date_parse(const char *text, struct date *out)
{
    static const char form[] = "dddd-dd-dd";
    int32_t parts[3] = {0};
    int part = 0;
    for (size_t i = 0; i < sizeof form - 1; i++) {
        if (form[i] == '-') {
            if (text[i] != '-') {
                return false;
            }
            part++;
        } else {
            if (text[i] < '0' || text[i] > '9') {
                return false;
            }
            parts[part] = parts[part] * 10 + (text[i] - '0');
        }
    }
    struct date date = {.year = parts[0], .month = parts[1], .day = parts[2]};
    if (text[sizeof form - 1] != '\0' || !date_is_valid(date)) {
        return false;
    }
    *out = date;
    return true;
}

static void put_digits(int32_t value, int n, char *out)
{
    while (n-- > 0) {
        out[n] = (char)('0' + value % 10);
        value /= 10;
    }
}

void minute_write(instant at, char out[MINUTE_TEXT_SIZE])
{
    struct date date = date_of_day(day_of_instant(at));
    int32_t minutes = second_of_instant(at) / MINUTE_S;
    memcpy(out, "dddd-dd-dd dd:dd", MINUTE_TEXT_SIZE);
    put_digits(date.year, 4, out);
    put_digits(date.month, 2, out + 5);
    put_digits(date.day, 2, out + 8);
    put_digits(minutes / 60, 2, out + 11);
    put_digits(minutes % 60, 2, out + 14);
}

bool minute_read(const char *text, instant *out)
{
    char day[sizeof "dddd-dd-dd"] = "";
    struct date date;
    if (strlen(text) != MINUTE_TEXT_SIZE - 1) {
        return false;
    }
    memcpy(day, text, sizeof day - 1);
    const char *clock = text + sizeof day;
    int32_t hour = (clock[0] - '0') * 10 + (clock[1] - '0');
    int32_t minute = (clock[3] - '0') * 10 + (clock[4] - '0');
    char written[MINUTE_TEXT_SIZE];
    if (!date_parse(day, &date) || hour < 0 || hour > 23 || minute < 0 || minute > 59) {
        return false;
    }
    instant at = instant_of_day(day_of_date(date), hour * HOUR_S + minute * MINUTE_S);
    minute_write(at, written);
    if (memcmp(written, text, sizeof written) != 0) {
        return false;
    }
    *out = at;
    return true;
}

bool days_contain(const day_number *days, size_t len, day_number day)
{
    size_t low = 0;
    size_t high = len;
    while (low < high) {
        size_t middle = low + (high - low) / 2;
        if (days[middle] == day) {
            return true;
        }
        if (days[middle] < day) {
            low = middle + 1;
        } else {
            high = middle;
        }
    }
    return false;
}

bool calendar_is_working_day(const struct calendar *calendar, day_number day)
{
    if (days_contain(calendar->holidays, calendar->holidays_len, day)) {
        return false;
    }
    return weekday_of_day(day) < SATURDAY ||
           days_contain(calendar->workdays, calendar->workdays_len, day);
}

bool calendar_is_service_day(const struct calendar *calendar, struct service_days days,
                             day_number day)
{
    if (days.are_working && !calendar_is_working_day(calendar, day)) {
        return false;
    }
    return days.weekday_mask == 0 ||
           ((days.weekday_mask >> weekday_of_day(day) & 1) != 0 &&
            !days_contain(calendar->holidays, calendar->holidays_len, day));
}

bool calendar_is_school_day(const struct calendar *calendar, day_number day)
{
    if (!calendar_is_working_day(calendar, day)) {
        return false;
    }
    for (size_t i = 0; i < calendar->terms_len; i++) {
        if (day >= calendar->terms[i].first && day <= calendar->terms[i].last) {
            return true;
        }
    }
    return false;
}

day_number calendar_add_working_days(const struct calendar *calendar, day_number day, int32_t n)
{
    assert(n >= 0);
    if (n == 0) {
        while (!calendar_is_working_day(calendar, day)) {
            day++;
        }
    }
    while (n > 0) {
        day++;
        if (calendar_is_working_day(calendar, day)) {
            n--;
        }
    }
    return day;
}

void date_write(day_number day, char out[DATE_TEXT_SIZE])
{
    char minute[MINUTE_TEXT_SIZE];
    minute_write(instant_of_day(day, 0), minute);
    memcpy(out, minute, DATE_TEXT_SIZE - 1);
    out[DATE_TEXT_SIZE - 1] = '\0';
}
