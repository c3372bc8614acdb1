/* An event's booking deadline is a day and an hour, such as 17:00 on the day before. Content stores
 * it as minutes before the usual start, so a session that starts at another time counts anew. */
#ifndef CORE_DOMAIN_DEADLINE_H
#define CORE_DOMAIN_DEADLINE_H

#include "core/domain/session.h"

/* Returns how many minutes before a session at `starts_s` its booking closes. If the deadline's
 * hour is not before that start, it keeps its usual distance, as it does for each slot of a room.
 */
int32_t deadline_find_minutes(const struct bookable *bookable, int32_t starts_s);

#endif
