/* The parts of a request's pages that are about its job, the work that was passed to an outside
 * party (features/jobs/job.h). */
#ifndef HUB_WEB_REQUESTS_JOB_PARTS_H
#define HUB_WEB_REQUESTS_JOB_PARTS_H

#include "features/jobs/job.h"
#include "hub/web/requests/parts.h"

/* If a transfer form's field `to` begins with this prefix, the request is passed to an outside
 * party. A partner's id follows it, or nothing if the party is the office named in the field
 * `desk`. */
#define REQUEST_TO_PARTY "job:"

/* job_card.c: returns whether the rules would now accept an op of this kind on the outside party's
 * job from this staff member. */
bool request_job_allows(const struct request_view *view, enum op_kind kind);
/* job_card.c: returns the plain text of `stored`, a free text saved with the job, or "" if the
 * staff member may not read it. */
const char *request_job_read(const struct request_view *view, const char *stored);
/* job_card.c: writes the page's main button, which records the outside party's next step. */
void request_put_job_step(const struct request_view *view);
/* job_card.c: these write the card that says which outside party has the request, and the card of
 * what that party can see. */
void request_put_job(const struct request_view *view);
void request_put_job_shown(const struct request_view *view);

/* job_forms.c: returns whether staff enter a job's op of this kind on a short page of its own. */
bool request_job_has_page(enum op_kind kind);
/* job_forms.c: writes the outside parties, and what they may see, into the form of a transfer. */
void request_put_parties(const struct request_view *view, const struct web_draft *draft);
/* job_forms.c: writes the fields of a job op's short page. */
void request_put_job_fields(const struct request_view *view, enum op_kind kind,
                            const struct web_draft *draft);
/* job_forms.c: signs the op of a posted job form. Returns false if a field is too long. */
bool request_sign_job(struct turn *turn, enum op_kind kind, const char *party);
/* Says, on the form that completes a request, whether the work will be credited to the outside
 * party. */
void request_put_job_credit(const struct request_view *view);
void request_put_job_visits(struct html *html, const struct job *job);

#endif
