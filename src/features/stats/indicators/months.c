#include "features/stats/indicators/months.h"

#include <stdlib.h>
#include <string.h>

#include "core/i18n/msg/figures.h"
#include "core/i18n/msg/hours.h"
#include "core/i18n/text.h"

enum { FIRST_YEAR = 2000, LAST_YEAR = 2099, WEEK_DAYS = 7 };

/* Months since the year 0. */
static int index_of(day_number day)
{
    struct date date = date_of_day(day);
    return date.year * A_YEAR + date.month - 1;
}

static day_number first_of(int index)
{
    return day_of_date((struct date){index / A_YEAR, index % A_YEAR + 1, 1});
}

static struct months from_index(int index, int n)
{
    return (struct months){first_of(index), first_of(index + n) - 1};
}

struct months months_around(day_number day, enum months_length length)
{
    int index = index_of(day);
    return from_index(index - index % (int)length, (int)length);
}

int months_count(struct months months)
{
    return index_of(months.last) - index_of(months.first) + 1;
}

struct months months_move(struct months months, int by)
{
    return from_index(index_of(months.first) + by, months_count(months));
}

struct months months_of_year_so_far(struct months months, day_number today)
{
    struct months year = months_around(months.last, A_YEAR);
    if (months.first < year.first && today < year.first) {
        return months_around(months.first, A_YEAR);
    }
    return (struct months){year.first, months.last};
}

bool months_are_whole(struct months months)
{
    return date_of_day(months.first).day == 1 && date_of_day(months.last + 1).day == 1;
}

struct months months_overlap(struct months a, struct months b)
{
    return (struct months){a.first > b.first ? a.first : b.first,
                           a.last < b.last ? a.last : b.last};
}

struct months months_week_around(day_number day)
{
    day_number monday = day - (day_number)weekday_of_day(day);
    return (struct months){monday, monday + WEEK_DAYS - 1};
}

bool months_is_week(struct months months)
{
    return months.last - months.first + 1 == WEEK_DAYS;
}

struct months months_before(struct months months)
{
    return months_is_week(months) ? months_week_around(months.first - 1)
                                  : months_move(months, -months_count(months));
}

bool months_parse_week(const char *word, struct months *out)
{
    struct date date;
    if (!date_parse(word, &date) || date.year < FIRST_YEAR || date.year > LAST_YEAR ||
        weekday_of_day(day_of_date(date)) != MONDAY) {
        return false;
    }
    *out = months_week_around(day_of_date(date));
    return true;
}

bool months_parse(const char *word, struct months *out)
{
    static const char digits[] = "0123456789";
    long year = strspn(word, digits) == 4 ? strtol(word, NULL, 10) : 0;
    if (year < FIRST_YEAR || year > LAST_YEAR) {
        return false;
    }
    const char *rest = word + 4;
    int length = A_YEAR;
    long nth = 1;
    if (rest[0] == '-') {
        bool is_quarter = rest[1] == 'q' || rest[1] == 'Q';
        rest += 1 + is_quarter;
        size_t len = strspn(rest, digits);
        length = is_quarter ? A_QUARTER : A_MONTH;
        nth = len == 1 || len == 2 ? strtol(rest, NULL, 10) : 0;
        rest += len;
    }
    if (rest[0] != '\0' || nth < 1 || nth * length > A_YEAR) {
        return false;
    }
    *out = from_index((int)(year * A_YEAR + (nth - 1) * length), length);
    return true;
}

const char *months_word(struct months months, struct arena *arena)
{
    struct date date = date_of_day(months.first);
    if (months_is_week(months)) {
        return arena_printf(arena, "%d-%02d-%02d", (int)date.year, (int)date.month, (int)date.day);
    }
    switch (months_count(months)) {
    case A_MONTH:
        return arena_printf(arena, "%d-%02d", (int)date.year, (int)date.month);
    case A_QUARTER:
        return arena_printf(arena, "%d-q%d", (int)date.year, (int)date.month / A_QUARTER + 1);
    default:
        return text_number(arena, date.year);
    }
}

static const char *month_words(day_number day, enum lang lang)
{
    return text_get(lang, (enum msg)(MSG_MONTH_JAN + date_of_day(day).month - 1));
}

const char *months_words(struct months months, enum lang lang, struct arena *arena)
{
    if (!months_are_whole(months)) {
        return text_fmt(arena, lang, MSG_FIGURES_WEEK,
                        text_date_year(arena, lang, instant_of_day(months.first, 0)),
                        text_date_year(arena, lang, instant_of_day(months.last, 0)));
    }
    struct date date = date_of_day(months.first);
    const char *year = text_number(arena, date.year), *first = month_words(months.first, lang);
    switch (months_count(months)) {
    case A_MONTH:
        return text_fmt(arena, lang, MSG_FIGURES_MONTH, year, first);
    case A_QUARTER:
        return text_fmt(arena, lang, MSG_FIGURES_QUARTER, year,
                        text_number(arena, date.month / A_QUARTER + 1));
    case A_YEAR:
        return text_fmt(arena, lang, MSG_FIGURES_YEAR, year);
    default:
        return text_fmt(arena, lang, MSG_FIGURES_SOME_MONTHS, year, first,
                        month_words(months.last, lang));
    }
}
