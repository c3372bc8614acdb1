/* Describes an event for its poster and for the residents' chat group. */
#ifndef SERVICE_DESCRIBE_EVENT_POSTER_H
#define SERVICE_DESCRIBE_EVENT_POSTER_H

#include "service/describe/description.h"

/* Describes an event for a poster. The first line has the coming dates, the remark has the terms of
 * booking, and the passage says how to take part. An event that must be booked has an action, which
 * leads to its page if a phone can book it. Returns false if no session will be held within a
 * year. */
bool describe_event_poster(const struct describer *by, const struct series *event,
                           struct description *out);
/* The name, hours, place and cost of a session, for a printed timetable. It has an action if it
 * must be booked. */
struct description describe_planned_session(const struct describer *by,
                                            const struct session_plan *plan);
/* Returns the sentence that says where an event can be booked other than on a resident's phone. */
const char *describe_ways_to_book(const struct describer *by);

#endif
