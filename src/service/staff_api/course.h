/* Several dates of an event on one slip: every Wednesday, or every time. */
#ifndef SERVICE_STAFF_API_COURSE_H
#define SERVICE_STAFF_API_COURSE_H

#include "service/staff_api/agenda.h"

/* So many of the event's next sessions are needed in the agenda. */
enum { COURSE_LOADED = 2 * BOOKING_DATES_MAX };

/* Lists the dates on the weekday of `first` from it on, or with NULL all dates, as far as booking
 * has opened. A date that is full or called off is among them, so that nobody takes it to be
 * booked. Returns their number. */
size_t course_list_dates(const struct agenda *agenda, const struct session_info *first, instant now,
                         const struct session_info *out[BOOKING_DATES_MAX]);
/* Returns how many of those can be booked, or 0 if they are not offered together. */
size_t course_count(const struct agenda *agenda, const struct session_info *first, instant now);
/* Whether this kind of programme can be booked for several dates at once. */
bool course_suits(const struct series *series);

#endif
