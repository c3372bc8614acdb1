/* The halves of a day in which a service comes. Questions and due times share this rule. */
#ifndef CORE_DOMAIN_HALVES_H
#define CORE_DOMAIN_HALVES_H

#include "core/domain/opening.h"

enum { HALF_MORNING = 1, HALF_AFTERNOON = 2 };

/* Returns a set of halves. Working time is the week's staffed time. The calendar counts instead if
 * the week is NULL, or has no staff on any of the service's weekdays. */
unsigned halves_find(const struct opening_week *week, const struct calendar *calendar,
                     struct service_days days, day_number day);

#endif
