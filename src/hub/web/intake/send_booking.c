/* Sends a caller's booking to the writer thread, and redirects to the page that follows it. */
#include <stdlib.h>

#include "base/scope.h"
#include "base/str.h"
#include "core/domain/calendar.h"
#include "hub/web/counter_private.h"
#include "hub/web/intake/call.h"
#include "service/intent/outside.h"

struct booking_job {
    /* must be first, so that a pointer to it is also a pointer to this struct */
    struct job_addition addition;
    struct outside_op op;
};

static struct outside_op *op_of(struct job_addition *addition)
{
    return &((struct booking_job *)addition)->op;
}

static void submit(struct counter_job *job, struct store *store)
{
    struct outside_op *op = op_of(job->addition);
    if (job->status == OK) {
        outside_submit(store, job->counter->env, op);
        job->status = op->status;
        job->verdict = op->verdict;
    }
}

static void destroy(struct job_addition *addition)
{
    outside_fini(op_of(addition));
    free(addition);
}

/* Returns the ticket number of the first date that was actually booked. The first requested date
 * may have been refused, and then has no page. */
static const char *find_ticket(const struct outside_op *op)
{
    for (size_t i = 0; op->has_failed && i < op->further_n; i++) {
        if (op->further[i].kind == OP_BOOK && !op->further[i].has_failed) {
            return op->further[i].jot.ticket;
        }
    }
    return op->jot.ticket;
}

static const char *write_limit_query(struct arena *arena, const struct verdict *verdict)
{
    if (verdict->limit > 1) {
        return arena_printf(arena, "&limit=%d", (int)verdict->limit);
    }
    if (verdict->reason == REASON_FULL && verdict->until != 0) {
        return arena_printf(arena, "&free_s=%d", (int)second_of_instant(verdict->until));
    }
    return "";
}

/* Sets the HTTP response after the booking's op was applied. After a refusal, the form is shown
 * again from its draft. */
static void finish(struct counter_job *job, bool is_stored, struct arena *arena,
                   struct counter_answer *answer)
{
    const struct verdict *verdict = &job->verdict;
    if (!is_stored || job->status != OK) {
        counter_redirect(answer,
                         arena_printf(arena, COUNTER_ROOT "%s&refused=failed", job->onward));
        return;
    }
    if (verdict->code != VERDICT_ACCEPTED && verdict->code != VERDICT_WAITING) {
        const char *limit = write_limit_query(arena, verdict);
        counter_redirect(answer, arena_printf(arena, COUNTER_ROOT "%s%s&refused=%s", job->onward,
                                              limit, reason_word(verdict->reason)));
        return;
    }
    const struct outside_op *op = op_of(job->addition);
    const char *page =
        arena_printf(arena, COUNTER_ROOT "/new/booked/%s%s", find_ticket(op), job->then_query);
    SCOPED_BUF losses = {};
    outside_put_losses(op, &losses);
    counter_redirect(answer,
                     losses.len > 0 ? counter_add_query(arena, page, losses.data + 1) : page);
}

bool intake_send_booking(struct intake *intake)
{
    static const struct job_steps steps = {.change = submit, .finish = finish};
    struct turn *turn = intake->staff->turn;
    struct counter_job *job = turn->job;
    const struct outside_source source = {
        .store = turn->store,
        .env = turn->counter->env,
        .cost = turn->counter->costs->phone,
        .station = intake->call.station,
        .seed = arena_printf(turn->arena, "%s %s", turn->cookie, intake_value(intake, "turn"))};
    struct intent *intent = arena_alloc(turn->arena, sizeof *intent);
    bool is_complete = phone_in_compose(&intake->call, intent);
    if (is_complete) {
        struct booking_job *booking = xalloc(sizeof *booking);
        *booking = (struct booking_job){.addition.destroy = destroy};
        job->addition = &booking->addition;
        job->status = outside_make(&source, intent, &booking->op);
        job->steps = &steps;
        job->kind = OP_BOOK;
        (void)str_copy(job->onward, sizeof job->onward, intake->staff->draft.link);
        (void)str_copy(job->then_query, sizeof job->then_query, intake->staff->carried);
    }
    keys_wipe(intent, sizeof *intent);
    return is_complete;
}
