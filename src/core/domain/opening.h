/* When a station's door is open and when somebody is there, for each day of the week. Pure. */
#ifndef CORE_DOMAIN_OPENING_H
#define CORE_DOMAIN_OPENING_H

#include "core/domain/calendar.h"

enum opening_kind { OPENING_OPEN, OPENING_STAFFED, OPENING_KINDS };
/* The rows of a week are the values of enum weekday, and then one for public holidays. */
enum { OPENING_HOLIDAYS = SUNDAY + 1, OPENING_ROWS, OPENING_SPANS_MAX = 3 };

/* One day's hours. The spans are in order, lie within the day, and do not touch. */
struct opening_day {
    struct opening_span {
        int32_t from_s, until_s;
    } spans[OPENING_SPANS_MAX];
    int32_t n;
};

struct opening_week {
    struct opening_day days[OPENING_ROWS][OPENING_KINDS];
    /* If true, a weekend day that is worked (调休) has Monday's hours. */
    bool has_shifted_as_monday;
};

/* These return the content's key for a row of the week, "mon" to "holidays", and for a kind of
 * hours, "open" or "staffed". */
const char *opening_row_word(int row);
const char *opening_kind_word(enum opening_kind kind);

/* Returns that day's hours, with one entry for each enum opening_kind (open and staffed). */
const struct opening_day *opening_find_day(const struct opening_week *week,
                                           const struct calendar *calendar, day_number day);
/* Returns whether a single span of the day covers all the time from from_s until before until_s. */
bool opening_day_covers(const struct opening_day *day, int32_t from_s, int32_t until_s);
bool opening_day_equal(const struct opening_day *a, const struct opening_day *b);
/* Returns whether a week without a holiday has any hours of this kind. */
bool opening_has_any(const struct opening_week *week, enum opening_kind kind);
/* Returns the desk's hours, from the earliest start to the latest end of the week's staffed hours.
 * A station that is never staffed gets office hours, because an office elsewhere deals with its
 * requests. */
struct desk_hours opening_find_desk(const struct opening_week *week);

#endif
