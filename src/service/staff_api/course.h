/* Several dates of an event on one slip: every Wednesday, or every time. */
#ifndef SERVICE_STAFF_API_COURSE_H
#define SERVICE_STAFF_API_COURSE_H

#include "service/staff_api/agenda.h"

/* The caller must load this many of the event's next sessions into the agenda that it passes
 * below. */
enum { COURSE_LOADED = 2 * BOOKING_DATES_MAX };

/* Lists the dates from `first` on that share its weekday, or all dates if `first` is NULL, as far
 * as booking has opened. Full and cancelled dates are included, so that the visitor does not assume
 * that they are booked. Returns their number. */
size_t course_list_dates(const struct agenda *agenda, const struct session_info *first, instant now,
                         const struct session_info *out[BOOKING_DATES_MAX]);
/* Returns how many of the dates from course_list_dates can be booked, or 0 if they are not offered
 * together. */
size_t course_count(const struct agenda *agenda, const struct session_info *first, instant now);
/* Whether this kind of programme can be booked for several dates at once. */
bool course_suits(const struct series *series);

#endif
