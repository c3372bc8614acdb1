/* Finds the booking that each line of a pasted list already has. */
#ifndef SERVICE_SIGNUPS_MATCH_H
#define SERVICE_SIGNUPS_MATCH_H

#include "service/signups/plan.h"

/* For each pasted line, sets its existing booking (`held`), what to do with it (`step`), and the
 * question for staff if it needs one. */
void signup_match_rows(struct signup_plan *plan);

#endif
