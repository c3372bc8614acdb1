/* Decides whether a form's time limit may be promised now, by the rule of
 * features/escalation/promise.h, and words what visitors are told instead. */
#ifndef SERVICE_DESCRIBE_TIME_LIMIT_H
#define SERVICE_DESCRIBE_TIME_LIMIT_H

#include "service/describe/description.h"
#include "service/describe/offer_news.h"

/* Returns whether staff on duty can learn in time of a request that is sent now. */
bool time_limit_holds(const struct describer *by, const struct offer_news *news,
                      const struct urgency *urgency);
/* Returns whether time_limit_holds is true for all urgencies of a form. */
bool time_limit_holds_for_form(const struct describer *by, const struct offer_news *news,
                               const struct request_kind *form);

/* Says that nobody would learn of a request in time, and what to do instead. */
const char *time_limit_say_warning(const struct describer *by);
/* Returns `line`, a subtitle about this form, adapted to the station's hours. If it names a time
 * limit that does not hold now, the phone number to ring is returned instead. */
const char *time_limit_say_line(const struct describer *by, const struct offer_news *news,
                                const struct request_kind *form, const char *line);
/* Words a due time, such as "by tomorrow, 5 March 12:00". */
const char *time_limit_say_due(const struct describer *by, instant due);
/* Returns what is promised to a visitor who chooses this option, or NULL. A promise that names an
 * hour of the day is given with its date. The form may be NULL. */
const char *time_limit_say_option(const struct describer *by, const struct offer_news *news,
                                  const struct request_kind *form, const struct option *option);
/* Returns the hours in which staff call the resident back. Returns NULL if the form takes no phone
 * number or asks for a time, if the time limit also runs while no staff are there, or if the
 * station names no staffed hours. */
const char *time_limit_say_call_hours(const struct describer *by, const struct request_kind *form,
                                      const struct urgency *urgency);

#endif
