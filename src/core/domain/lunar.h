/* The Chinese lunar calendar, from a table of the years 2024 to 2055. Pure. */
#ifndef CORE_DOMAIN_LUNAR_H
#define CORE_DOMAIN_LUNAR_H

#include "core/domain/calendar.h"

struct lunar_date {
    int32_t month; /* 1 to 12 */
    int32_t day;   /* 1 to 30 */
    /* True for a leap month, which repeats the month before it and has none of its festivals. */
    bool is_leap;
};

/* Converts a day to its lunar date. Returns false for a day outside the years of the table. */
bool lunar_find_date(day_number day, struct lunar_date *out);

#endif
