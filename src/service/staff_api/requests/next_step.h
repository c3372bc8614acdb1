/* Finds the record that staff must still create from a request: a resident's wish must be posted on
 * a public board, and an applicant must be added to a list. That step comes before completing the
 * request, which tells the resident that all is done. */
#ifndef SERVICE_STAFF_API_REQUESTS_NEXT_STEP_H
#define SERVICE_STAFF_API_REQUESTS_NEXT_STEP_H

#include "core/pages/ledger.h"

/* Returns the step that staff must take before completing the request, as {label{zh en} if_done{zh
 * en} path}, or NULL if none is left. The caller releases it. `path` is that of the step's staff
 * page, or "" if this staff member cannot take the step here. */
struct json_t *next_step_find(const struct ledger_asker *asker, const char *ticket);

#endif
