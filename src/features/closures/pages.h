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

/* Returns the title of the closure's notice, such as "Closed on Wed 20 Jan". */
const char *closures_say(const struct closure *closure, enum lang lang, struct arena *arena);
/* Returns whether the two closures cover the same time from now on. */
bool closures_is_same_time(const struct closure *a, const struct closure *b, instant now);
/* Returns the station's coming closure with this id, or NULL. */
const struct notice *closures_find(const struct ledger_call *call, const char *id);

struct closure_draft {
    struct closure closure;
    const struct notice *replaced;       /* the closure that this one replaces, or NULL */
    const char *phone, *open, *sentence; /* Each may be "". */
    const char *duties; /* the ids of the duties that stay at the station, joined by "," */
};
/* Returns whether the moved session was an exception to the closure that the draft replaces, and so
 * will also take place during the new closure. */
bool closures_keeps_session(const struct closure_draft *draft, const struct session_change *change);
/* Adds a form field that asks which duties are still staffed during the closure, and lists the
 * moved sessions that still take place. */
void closures_ask_exceptions(struct ledger_call *call, struct closure_draft *draft);
struct ledger_deed *closures_publish(struct ledger_call *call, const struct closure_draft *draft);
struct ledger_deed *closures_end(struct ledger_call *call, const struct notice *notice);

/* Returns the label of a button that changes the station's hours. It includes the station's name if
 * the member has several stations. */
const char *closures_name_button(const struct ledger_call *call, enum msg label);
/* Returns why a closure cannot run from `from` to `until`, or NULL if it can. */
const char *closures_check_time(const struct ledger_call *call, instant from, instant until);
bool closures_show_review(struct ledger_call *call);

#endif
