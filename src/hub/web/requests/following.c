#include "hub/web/requests/following.h"

#include <stdlib.h>

#include "base/scope.h"

struct following_op {
    enum op_kind kind;
    struct op_id id;
    struct buf said, personal;
    int32_t erase_days;
    struct following_op *next;
};

struct following_ops {
    struct job_addition addition;
    struct following_op *first;
};

static void destroy(struct job_addition *addition)
{
    SCOPED_FREE struct following_ops *all = (struct following_ops *)addition;
    while (all->first != nullptr) {
        SCOPED_FREE struct following_op *op = all->first;
        all->first = op->next;
        buf_wipe(&op->said);
        buf_wipe(&op->personal);
    }
}

/* Signs a further op and appends it to the job. The op is signed in the job's own fields, and then
 * moved to the job's list of further ops. */
void following_sign(struct turn *turn, enum op_kind kind, const char *body)
{
    struct counter_job *job = turn->job;
    if (job->addition == nullptr) {
        struct following_ops *all = xalloc(sizeof *all);
        *all = (struct following_ops){.addition.destroy = destroy};
        job->addition = &all->addition;
    }
    struct following_op **end = &((struct following_ops *)job->addition)->first;
    while (*end != nullptr) {
        end = &(*end)->next;
    }
    signed_whole(turn, kind, body);
    *end = xalloc(sizeof **end);
    **end =
        (struct following_op){kind, job->op, job->said, job->personal, job->erase_days, nullptr};
    job->said = job->personal = (struct buf){};
    job->erase_days = 0;
}

void following_change(struct counter_job *job, struct store *store)
{
    ledger_change(job, store);
    if (job->addition == nullptr || job->addition->destroy != destroy) {
        return;
    }
    for (const struct following_op *op = ((struct following_ops *)job->addition)->first;
         op != nullptr && job->status == OK && job->verdict.code == VERDICT_ACCEPTED;
         op = op->next) {
        struct counter_job next = {.counter = job->counter,
                                   .kind = op->kind,
                                   .op = op->id,
                                   .said = op->said,
                                   .personal = op->personal,
                                   .erase_days = op->erase_days};
        ledger_change(&next, store);
        job->status = next.status;
        if (next.verdict.code != VERDICT_ACCEPTED) {
            job->verdict = next.verdict;
        }
    }
}
