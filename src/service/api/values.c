#include "service/api/values.h"

#include <stdio.h>
#include <string.h>

#include <jansson.h>

#include "base/arena.h"
#include "base/ascii.h"
#include "base/utf8.h"
#include "core/domain/calendar.h"

constexpr int YEAR_FIRST = 2000;
constexpr int YEAR_LAST = 2099;

void api_time_write(instant at, char out[API_TIME_SIZE])
{
    char date[DATE_TEXT_SIZE];
    unsigned second = (unsigned)second_of_instant(at);
    date_write(day_of_instant(at), date);
    (void)snprintf(out, API_TIME_SIZE, "%s%c%02u:%02u:%02u+08:00", date, 'T', second / HOUR_S % 24,
                   second / MINUTE_S % 60, second % 60);
}

/* Reads one of the characters in `before`, followed by a two-digit number of at most `most`, into
 * *out, and moves *at past them. Returns false if the text is different. */
static bool take_pair(const char **at, const char *before, int most, int *out)
{
    const char *text = *at;
    if (text[0] == '\0' || strchr(before, text[0]) == nullptr ||
        ascii_count_digits(text + 1) != 2) {
        return false;
    }
    *out = (text[1] - '0') * 10 + (text[2] - '0');
    *at += 3;
    return *out <= most;
}

static bool parse_offset(const char *at, int *seconds)
{
    int sign = at[0] == '-' ? -1 : 1, hours = 0, minutes = 0;
    if (at[0] == 'Z' || at[0] == 'z') {
        at++;
    } else if ((at[0] == '+' || at[0] == '-') && ascii_count_digits(at + 1) == 4) {
        char with_colon[sizeof "+08:00"];
        (void)snprintf(with_colon, sizeof with_colon, "%.3s:%.2s", at, at + 3);
        return at[5] == '\0' && parse_offset(with_colon, seconds);
    } else if (!take_pair(&at, "+-", 23, &hours) || !take_pair(&at, ":", 59, &minutes)) {
        return false;
    }
    *seconds = sign * (hours * HOUR_S + minutes * MINUTE_S);
    return at[0] == '\0';
}

bool api_time_parse(const char *text, instant *out)
{
    char day[DATE_TEXT_SIZE];
    struct date date;
    int hour = 0, minute = 0, second = 0, offset = 0;
    (void)snprintf(day, sizeof day, "%.*s", DATE_TEXT_SIZE - 1, text);
    const char *at = text + strlen(day);
    if (!date_parse(day, &date) || date.year < YEAR_FIRST || date.year > YEAR_LAST ||
        !take_pair(&at, "Tt ", 23, &hour) || !take_pair(&at, ":", 59, &minute) ||
        !take_pair(&at, ":", 59, &second)) {
        return false;
    }
    size_t fraction = at[0] == '.' ? ascii_count_digits(at + 1) : 0;
    if (!parse_offset(fraction > 0 ? at + 1 + fraction : at, &offset)) {
        return false;
    }
    *out = instant_of_day(day_of_date(date), hour * HOUR_S + minute * MINUTE_S + second) +
           STATION_OFFSET_S - offset;
    return true;
}

bool api_text_has_controls(const char *text)
{
    size_t len = strlen(text);
    char *copy = xstrdup(text);
    utf8_strip_controls(copy, true);
    bool has_controls = strlen(copy) != len;
    xfree_wiped(copy, len);
    return has_controls;
}

bool api_is_blank(const json_t *value)
{
    return value == nullptr || (json_is_string(value) && json_string_length(value) == 0);
}

void api_set_string(json_t *object, const char *name, const char *value)
{
    if (value[0] != '\0') {
        json_object_set_new(object, name, json_string(value));
    }
}

void api_set_text(json_t *object, const char *name, struct text text)
{
    if (!text_is_empty(text)) {
        json_object_set_new(
            object, name,
            json_pack("{ss ss}", "zh", text_in(text, LANG_ZH), "en", text_in(text, LANG_EN)));
    }
}

void api_set_time(json_t *object, const char *name, instant at)
{
    char text[API_TIME_SIZE];
    if (at != 0) {
        api_time_write(at, text);
        api_set_string(object, name, text);
    }
}

void api_set_count(json_t *object, const char *name, int64_t n)
{
    if (n != 0) {
        json_object_set_new(object, name, json_integer(n));
    }
}

json_t *api_name(const char *id, struct text name)
{
    json_t *object = json_pack("{ss}", "id", id);
    api_set_text(object, "name", name);
    return object;
}
