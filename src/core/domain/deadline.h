/* An event's booking deadline is a day and an hour, such as 17:00 on the day before. Content stores
 * it as minutes before the usual start, so the minutes are recomputed for a session that starts at
 * another time. */
#ifndef CORE_DOMAIN_DEADLINE_H
#define CORE_DOMAIN_DEADLINE_H

#include "core/domain/session.h"

/* Returns how many minutes before its start the booking closes for a session that starts `starts_s`
 * seconds after midnight. If the deadline's time of day is not before that start, the event's usual
 * number of minutes applies, as it does for each slot of a room. */
int32_t deadline_find_minutes(const struct bookable *bookable, int32_t starts_s);

#endif
