/* Describes an event or a room, and what a station has on its days. */
#ifndef SERVICE_DESCRIBE_EVENT_H
#define SERVICE_DESCRIBE_EVENT_H

#include "service/describe/description.h"
#include "service/staff_api/agenda.h"

constexpr size_t EVENT_DATES_LISTED = 12;

/* Describes an event. Without `dates` the description has only the facts. With is_personal the page
 * is about one person's booking, and gets the neutral title. */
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
/* Lists the information pages of the occasions to which the event or request form `id` belongs;
 * `kind` says which of the two it is. An occasion is a kind of event whose outcome staff record
 * (features/teams/recap.h). */
struct description describe_occasions(const struct describer *by, enum content_kind kind,
                                      const char *id);

/* Describes what a list of these days shows besides the sessions: status lines for a locked door
 * and for cancelled or moved sessions, and an entry for each hand-out. */
struct description describe_days(const struct describer *by, day_number first, day_number last,
                                 const struct agenda *sessions);
/* Adds a status line for each coming session that was planned for one of these days and has
 * moved. */
void describe_moves(const struct describer *by, day_number first, day_number last,
                    struct description *out);
/* Returns the status line for a day that has neither a session nor a hand-out. */
struct description_line describe_empty_day(const struct describer *by);

#endif
