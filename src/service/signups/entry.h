/* Turns one line of a pasted list into a booking, with the same checks as the form that staff fill
 * in for a caller. */
#ifndef SERVICE_SIGNUPS_ENTRY_H
#define SERVICE_SIGNUPS_ENTRY_H

#include "service/intent/intent.h"
#include "service/signups/plan.h"

/* Fills the intent, which the caller wipes. Returns what is wrong with the line, or NULL. */
const char *signup_compose(const struct signup_plan *plan, const struct signup_row *row,
                           struct intent *out);

#endif
