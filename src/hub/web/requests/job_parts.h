/* The parts of a request's pages that are about its job (features/jobs/job.h). */
#ifndef HUB_WEB_REQUESTS_JOB_PARTS_H
#define HUB_WEB_REQUESTS_JOB_PARTS_H

#include "features/jobs/job.h"
#include "hub/web/requests/parts.h"

/* A transfer whose field `to` begins with this passes the request on. A partner's id follows, or
 * nothing for the office in the field `desk`. */
#define REQUEST_TO_PARTY "job:"

/* job_card.c: whether the rules would accept this op of a job from the member now. */
bool request_job_allows(const struct request_view *view, enum op_kind kind);
/* … a typed text of the job, or "" if the member may not read it. */
const char *request_job_read(const struct request_view *view, const char *stored);
/* … the page's main button, which records the party's next step. */
void request_put_job_step(const struct request_view *view);
/* … the card of who has the request, and that of what they can see. */
void request_put_job(const struct request_view *view);
void request_put_job_shown(const struct request_view *view);

/* job_forms.c: whether staff make this op of a job with a short page. */
bool request_job_has_page(enum op_kind kind);
/* … the outside parties, and what they may see, in the form of a transfer. */
void request_put_parties(const struct request_view *view, const struct web_draft *draft);
/* … the fields of a short page. */
void request_put_job_fields(const struct request_view *view, enum op_kind kind,
                            const struct web_draft *draft);
/* … signs the op of one of these forms. False: a field is too long. */
bool request_sign_job(struct turn *turn, enum op_kind kind, const char *party);
/* On the form that closes a request as done: whether that will count as the party's work. */
void request_put_job_credit(const struct request_view *view);
void request_put_job_visits(struct html *html, const struct job *job);

#endif
