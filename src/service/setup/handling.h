/* Fits the time limits of the example forms to a station. The examples promise somebody within
 * hours, by day and night, which only a station that can always be reached can keep. */
#ifndef SERVICE_SETUP_HANDLING_H
#define SERVICE_SETUP_HANDLING_H

#include "service/setup/installer.h"
#include "service/setup/kinds.h"

enum handling {
    HANDLING_BY_DAY,   /* Staff go themselves, and time limits count only their hours. */
    HANDLING_RELAY,    /* Staff pass the report on, and promise only a reply. */
    HANDLING_ANY_HOUR, /* The example's promises stay. */
    HANDLINGS
};

/* Whether the station has somebody at the desk or at a phone at every hour. */
bool handling_is_reachable(const struct opening_week *week, const char *night_phone);
/* Whether the form is one of the reports, for which the wizard asks who deals with them. */
bool handling_is_asked(const struct station_kinds *kinds, const struct example *form,
                       struct arena *arena);
/* Reads the manager's answer from the reports that the station has. Returns `usual` if none of them
 * was fitted. */
enum handling handling_read(const struct installer *installer, const struct station_kinds *kinds,
                            enum handling usual);
/* Whether a station with this handling gets the form fitted. */
bool handling_changes(enum handling handling, const json_t *form);
/* Rewrites the line, the limits and the promises of a form that was made from this example. `words`
 * are those of an earlier release's wizard (assets/setup/record_editions.py), or NULL for today's.
 */
void handling_fit_form(const struct station_kinds *kinds, const struct example *example,
                       enum handling handling, const json_t *words, json_t *form,
                       struct arena *arena);
/* Changes one example's form in `content`, if it has a promise in plain hours. The station gets its
 * own copy of a shared form. An answer that raises an alarm still does so. */
void handling_apply(const struct installer *installer, const struct station_kinds *kinds,
                    const struct example *form, enum handling handling, json_t *content);

#endif
