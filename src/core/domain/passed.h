/* What a request's own row and history say while an outside party has it. The job behind that is in
 * features/jobs/job.h. Pure. */
#ifndef CORE_DOMAIN_PASSED_H
#define CORE_DOMAIN_PASSED_H

#include "core/domain/request.h"

/* The kinds of a ticket's events. The note of the first two is the partner's Chinese name. */
#define JOB_EVENT_START "job_"
#define JOB_EVENT_PASSED "job_passed"
#define JOB_EVENT_ACCEPTED "job_accepted"
#define JOB_EVENT_TIMED "job_timed"
#define JOB_EVENT_BACK "job_back" /* declined, taken back or stopped */
#define JOB_EVENT_FINISHED "job_finished"
#define JOB_EVENT_NOT_MENDED "job_not_mended"

/* The event of a referral, as it is shown and as kiosks store it. The hub stores a refusal. */
#define EVENT_REFERRAL "refer"

/* The owner of a request that another system has is that system's name and this. */
#define PASSED_SYSTEM_ENDING " (API)"

enum passed { PASSED_NO, PASSED_ON, PASSED_ACCEPTED, PASSED_FINISHED };

/* "", "passed", "accepted" or "finished", as in request.passed. */
const char *passed_word(enum passed passed);
enum passed passed_of(const char *word);
/* The length of the system's name in `owner`, or 0 if the owner is no system. */
size_t passed_measure_system(const char *owner);
/* The state by which a move is judged. The party's word that it has finished lets the resident
 * confirm, and lets her or staff say that it is not mended, as if the request were done. */
enum request_state passed_state_for(enum request_state state, enum passed passed,
                                    enum op_kind kind);
/* The word for the messages request_state.WORD, which says more than the stored state. */
const char *passed_told_state(const char *state, enum passed passed, bool is_referred);

#endif
