/* Describes an event or a room, and what a station has on its days. */
#ifndef SERVICE_DESCRIBE_EVENT_H
#define SERVICE_DESCRIBE_EVENT_H

#include "service/describe/description.h"
#include "service/staff_api/agenda.h"

constexpr size_t EVENT_DATES_LISTED = 12;

/* Without `dates` it has only the facts. The neutral title is for a page about one person's
 * booking. */
struct description describe_event(const struct describer *by, const struct series *event,
                                  const struct agenda *dates, bool is_personal);
/* Adds the heading and an entry for each date, or says that there are none. */
void describe_dates(const struct describer *by, const char *heading, const struct agenda *dates,
                    struct description *out);
/* Returns where an event's usual time names the session's hours. It is NULL if the text lacks them
 * or names other hours too. `usual` may be NULL. */
const char *describe_find_usual_hours(const struct describer *by, const char *usual,
                                      const struct session_info *info);
struct description_line describe_event_entry(const struct describer *by,
                                             const struct series *event);
/* Lists the pages of the occasions to which an event or a form belongs. `kind` says which it is. */
struct description describe_occasions(const struct describer *by, enum content_kind kind,
                                      const char *id);

/* What a list of these days says beside the sessions: states for a locked door, for sessions that
 * are called off and for those that have moved away, and an entry for each hand-out. */
struct description describe_days(const struct describer *by, day_number first, day_number last,
                                 const struct agenda *sessions);
/* Adds a state for each coming session that was due on one of these days, and has moved. */
void describe_moves(const struct describer *by, day_number first, day_number last,
                    struct description *out);
/* The state of a day that has neither a session nor a hand-out. */
struct description_line describe_empty_day(const struct describer *by);

#endif
