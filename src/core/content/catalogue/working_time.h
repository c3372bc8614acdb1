/* Counts days and hours in a station's working time (presence.h). `station` may be NULL, and then
 * the calendar alone counts. */
#ifndef CORE_CONTENT_CATALOGUE_WORKING_TIME_H
#define CORE_CONTENT_CATALOGUE_WORKING_TIME_H

#include "core/content/catalogue/presence.h"

/* Returns the n-th day after `day` that has working time. With n = 0, `day` itself counts too. */
day_number working_time_add_days(const struct catalogue *catalogue, const struct station *station,
                                 day_number day, int32_t n);
/* Returns the end of a time limit. The station must not be NULL. */
instant working_time_find_limit(const struct catalogue *catalogue, const struct station *station,
                                const struct term *term, instant filed_at);

/* working_time_find_halves returns a mask of the halves of a day in which a service is on offer.
 * Form questions that ask for a day use it, and so do the due times based on their answers. A half
 * that overlaps a closure is never on offer. Otherwise the staffed hours decide, or the calendar
 * alone if the service needs no working day or the station never has staff on its weekdays. */
enum { HALF_MORNING = 1, HALF_AFTERNOON = 2 };
unsigned working_time_find_halves(const struct catalogue *catalogue, const struct station *station,
                                  struct service_days days, day_number day);
/* Returns the usual hours of visits in one half of a day. */
struct presence_span working_time_find_half(day_number day, unsigned half);

#endif
