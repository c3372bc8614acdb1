/* What today's lists say of care that staff have already tried. The kiosk's lists, the desk's table
 * and the round on a phone all ask here. */
#ifndef FEATURES_CARE_OUTCOME_H
#define FEATURES_CARE_OUTCOME_H

#include "features/care/page.h"

struct care_outcome {
    const char *words; /* NULL: the care of this way has no row for what was done today */
    bool is_well;      /* The resident was seen or heard, or her curtain was open. */
    bool is_absence;   /* The words say that she is in hospital or away. */
};

/* A resident who is in hospital or away has an outcome in one way only. */
struct care_outcome care_find_outcome(struct ledger_call *call, const struct care_case *one,
                                      enum care_way way);
/* Whether this result is an attempt that reached nobody, which her recorded absence explains. */
bool care_absence_explains(const struct care_standing *standing, int result);

#endif
