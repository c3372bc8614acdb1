/* The states of a job (features/jobs/job.h), and the ops that each state allows. The functions have
 * no side effects. */
#ifndef FEATURES_JOBS_RULES_H
#define FEATURES_JOBS_RULES_H

#include "core/domain/op.h"
#include "core/domain/verdict.h"

#define JOB_STATE_LIST(X)                                                                          \
    X(PASSED, "passed") /* also again, after it was found not mended */                            \
    X(ACCEPTED, "accepted")                                                                        \
    X(FINISHED, "finished") /* The party says so, and nobody has confirmed it. */                  \
    X(CONFIRMED, "confirmed")                                                                      \
    X(DECLINED, "declined")                                                                        \
    X(STOPPED, "stopped")   /* by job_stop */                                                      \
    X(RECALLED, "recalled") /* taken back, or passed elsewhere */                                  \
    X(ENDED, "ended")       /* The request was closed in another way. */

enum job_state {
#define JOB_STATE_ENUM(name, word) JOB_##name,
    JOB_STATE_LIST(JOB_STATE_ENUM)
#undef JOB_STATE_ENUM
        JOB_STATE_COUNT
};

const char *job_state_word(enum job_state state);
/* Parses the name of a state. An unknown word gives JOB_STATE_COUNT. */
enum job_state job_state_of(const char *word);
/* Returns whether the state is passed, accepted or finished. */
bool job_state_is_with_party(enum job_state state);

/* Whether a current job in this state takes this op.
 *   job_accept              passed
 *   job_time job_look       accepted
 *   job_decline job_remind  passed accepted, as job_stop
 *   job_finish              accepted; also passed, if staff enter it
 *   job_photo               finished
 *   job_show                passed accepted finished
 *   job_recall              any */
bool job_allows(enum job_state state, enum op_kind kind, bool by_staff);
/* Returns whether a party may promise, at `now`, to have come by `until`. */
bool job_may_promise(instant until, instant now);
/* Returns the time by which an outside party must accept a job: a quarter of the time left until
 * `due_at`, but at least 15 minutes and at most 4 hours. `answer_s` replaces that period unless it
 * is 0. */
instant job_answer_by(instant now, instant due_at, int64_t answer_s);

enum job_why {
    JOB_WHY_NONE, /* The job is not current. */
    JOB_WHY_SILENT,
    JOB_WHY_DECLINED,
    JOB_WHY_STOPPED,
    /* the time that the party named, the agreed visit or the due time has passed */
    JOB_WHY_OVERDUE,
    JOB_WHY_TO_CONFIRM,
    JOB_WHY_NOT_MENDED,
    /* The party has yet to learn of a change. Only job_find_why returns this value. */
    JOB_WHY_UNTOLD,
};
struct job_return {
    enum job_why why;
    instant at;
};

#endif
