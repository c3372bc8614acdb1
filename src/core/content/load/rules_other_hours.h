/* Checks an event's `other_hours`. That key only changes the hours of days on which the event is
 * held, so an entry for another day would make the editor expect a session that is never
 * offered. */
#ifndef CORE_CONTENT_LOAD_RULES_OTHER_HOURS_H
#define CORE_CONTENT_LOAD_RULES_OTHER_HOURS_H

#include "core/content/load/check.h"

/* Checks one entry of `other_hours` by itself. */
void check_day_hours(struct checker *checker, const struct node *entry);
/* Checks the entries of `other_hours` against each other, and against the days on which the event
 * is held. */
void check_other_hours(struct checker *checker, const struct node *event);

#endif
