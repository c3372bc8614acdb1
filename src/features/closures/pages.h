/* The staff pages that close a station for some days or hours, or say that nobody is there. Each
 * change is an ordinary publication of a notice with a `closure`
 * (core/content/catalogue/station_periods.h).
 *
 *   closures                    the coming closures, and the choice of a day
 *   closures/other              the form for other days or hours
 *   closures/away/FROM/UNTIL    the review before publishing; FROM is 0 for "from now on"
 *   closures/shut/FROM/UNTIL    the same with a locked door
 *   closures/other/NOTICE       the form that changes the time of a closure; its review has NOTICE
 * too closures/end/NOTICE         ending one early
 *
 * This header is private to the folder. */
#ifndef FEATURES_CLOSURES_PAGES_H
#define FEATURES_CLOSURES_PAGES_H

#include "core/content/catalogue/presence.h"
#include "core/pages/ledger.h"

/* The title of the closure's notice, such as "Closed on Wed 20 Jan". */
const char *closures_say(const struct closure *closure, enum lang lang, struct arena *arena);
/* Whether the two cover the same time from now on. */
bool closures_is_same_time(const struct closure *a, const struct closure *b, instant now);
/* Returns the station's coming closure with this id, or NULL. */
const struct notice *closures_find(const struct ledger_call *call, const char *id);

struct closure_draft {
    struct closure closure;
    const struct notice *replaced;       /* or NULL */
    const char *phone, *open, *sentence; /* Each may be "". */
    const char *duties; /* the ids of those that stay at the station, joined by "," */
};
/* Whether the moved session takes place in spite of the replaced closure, and so of the new one. */
bool closures_keeps_session(const struct closure_draft *draft, const struct session_change *change);
/* Asks which duties stay at the station, and names the sessions that stay. */
void closures_ask_exceptions(struct ledger_call *call, struct closure_draft *draft);
struct ledger_deed *closures_publish(struct ledger_call *call, const struct closure_draft *draft);
struct ledger_deed *closures_end(struct ledger_call *call, const struct notice *notice);

/* The label of a button that changes the station, with its name if the member has a choice. */
const char *closures_name_button(const struct ledger_call *call, enum msg label);
/* Returns why a closure cannot have this time, or NULL. */
const char *closures_check_time(const struct ledger_call *call, instant from, instant until);
bool closures_show_review(struct ledger_call *call);

#endif
