/* Decides what today's lists of residents say about a care visit, call or check that staff have
 * already attempted. The kiosk's lists, the table on the staff web page and the round on a phone
 * all use it. */
#ifndef FEATURES_CARE_OUTCOME_H
#define FEATURES_CARE_OUTCOME_H

#include "features/care/page.h"

struct care_outcome {
    /* the outcome as text, or NULL if the list for this way of care (visit, call, curtain check)
     * shows none for today */
    const char *words;
    bool is_well;    /* The resident was seen or heard, or the curtain was open. */
    bool is_absence; /* `words` says that the resident is in hospital or away. */
};

/* Returns today's outcome of one way of care (a visit, a call or a look at the curtain). A resident
 * who is in hospital or away has an outcome in only one of the ways. */
struct care_outcome care_find_outcome(struct ledger_call *call, const struct care_case *one,
                                      enum care_way way);
/* Returns whether this result is an attempt that reached nobody, and the resident's recorded
 * absence explains that. */
bool care_absence_explains(const struct care_standing *standing, int result);

#endif
