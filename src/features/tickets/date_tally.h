/* Counts the booked and the waitlisted dates of a booking receipt (slip) with several dates, so
 * that no page calls it booked while one date is on a waiting list. */
#ifndef FEATURES_TICKETS_DATE_TALLY_H
#define FEATURES_TICKETS_DATE_TALLY_H

#include "core/i18n/text.h"
#include "core/store/records/query.h"

struct date_tally {
    int32_t held;    /* all dates that are not cancelled */
    int32_t booked;  /* the uncancelled dates with a confirmed place */
    int32_t waiting; /* the uncancelled dates that are on a waiting list */
};

struct date_tally date_tally_count(const struct slip_date *dates, size_t n, instant now);
/* Returns the heading for a new slip on which only some dates got a place, or else NULL.
 * `has_refused` says that the visitor also asked for dates that were refused. */
const char *date_tally_say_result(struct date_tally tally, bool has_refused, enum lang lang);
/* Returns a phrase with the number of dates, and how many of them are on a waiting list. */
const char *date_tally_say_count(struct date_tally tally, enum lang lang, struct arena *arena);
/* Names all dates that are not cancelled, such as "1月25、26日，1月27日 候补". With `has_hours`,
 * they get their hours, unless those are the same on all of them. */
const char *date_tally_say_days(const struct slip_date *dates, size_t n, bool has_hours,
                                enum lang lang, struct arena *arena);
/* Like date_tally_say_days, but hours that all dates share are also named, once. */
const char *date_tally_say_times(const struct slip_date *dates, size_t n, bool has_hours,
                                 enum lang lang, struct arena *arena);

#endif
