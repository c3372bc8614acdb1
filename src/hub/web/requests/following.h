/* Further ops of one form, which the hub stores after the job's own op and in the same transaction.
 */
#ifndef HUB_WEB_REQUESTS_FOLLOWING_H
#define HUB_WEB_REQUESTS_FOLLOWING_H

#include "hub/web/counter_private.h"

/* Signs a further op and adds it to the job. Call it before the job's own op is signed. */
void following_sign(struct turn *turn, enum op_kind kind, const char *body);
/* The `change` step of a job with further ops. It stops at the first op that fails, and the job
 * gets that op's verdict. */
void following_change(struct counter_job *job, struct store *store);

#endif
