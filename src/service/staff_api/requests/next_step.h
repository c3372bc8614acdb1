/* Finds the record that staff must still make from a request: a wish goes onto a wall of postings,
 * and an applicant onto a list. That step comes before completing the request, which tells the
 * resident that all is done. */
#ifndef SERVICE_STAFF_API_REQUESTS_NEXT_STEP_H
#define SERVICE_STAFF_API_REQUESTS_NEXT_STEP_H

#include "core/pages/ledger.h"

/* Returns {label{zh en} if_done{zh en} path}, which the caller releases, or NULL if no such step is
 * left. The path of its staff page is "" if this member cannot take the step here. */
struct json_t *next_step_find(const struct ledger_asker *asker, const char *ticket);

#endif
