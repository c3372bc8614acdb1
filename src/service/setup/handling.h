/* Adapts the time limits of the example forms to a station. The examples promise a response within
 * hours, by day and night, which only a station that is always reachable can keep. */
#ifndef SERVICE_SETUP_HANDLING_H
#define SERVICE_SETUP_HANDLING_H

#include "service/setup/installer.h"
#include "service/setup/kinds.h"

enum handling {
    /* Staff deal with the report themselves, and time limits count only their working hours. */
    HANDLING_BY_DAY,
    /* Staff pass the report on to those responsible, and promise only a reply. */
    HANDLING_RELAY,
    HANDLING_ANY_HOUR, /* The example's promises stay. */
    HANDLINGS
};

/* Returns whether staff can be reached at every hour, at the desk or by phone. */
bool handling_is_reachable(const struct opening_week *week, const char *night_phone);
/* Returns whether the form is one of the reports for which the setup wizard asks who handles
 * them. */
bool handling_is_asked(const struct station_kinds *kinds, const struct example *form,
                       struct arena *arena);
/* Infers the manager's earlier choice of how reports are handled from the report forms that the
 * station has. Returns `usual` if none of them was adapted. */
enum handling handling_read(const struct installer *installer, const struct station_kinds *kinds,
                            enum handling usual);
/* Returns whether this way of handling requires the form's time limits to be adapted. */
bool handling_changes(enum handling handling, const json_t *form);
/* Rewrites the subtitle, the time limits and the promises of a form that was made from this
 * example. `words` is the wording of an earlier release's wizard (assets/setup/record_editions.py),
 * or NULL for the current one. */
void handling_fit_form(const struct station_kinds *kinds, const struct example *example,
                       enum handling handling, const json_t *words, json_t *form,
                       struct arena *arena);
/* Adapts one example's form in `content`, if it has a time limit that runs around the clock. The
 * station gets its own copy of a shared form. A form option that raises an alarm still does so. */
void handling_apply(const struct installer *installer, const struct station_kinds *kinds,
                    const struct example *form, enum handling handling, json_t *content);

#endif
