/* Books a pasted list of sign-ups in one long-running job. Deriving the key of a phone number is
 * slow, so a reader thread prepares a few lines of the list at a time, and the writer thread stores
 * those. */
#include <stdlib.h>
#include <string.h>
#include <threads.h>

#include "base/scope.h"
#include "base/str.h"
#include "core/staff/stead.h"
#include "features/booking/pasted.h"
#include "hub/form/form.h"
#include "hub/web/signups/signups.h"
#include "service/intent/outside.h"
#include "service/signups/entry.h"

constexpr size_t SLICE_LINES = 10;
/* The limits for waiting until kiosks return their reserved places. A kiosk that is online does so
 * at once. */
constexpr int PAUSES_MAX = 30;
constexpr long PAUSE_NS = 100 * 1000 * 1000;
constexpr int SEND_AGAIN = 307;

struct pasted_job {
    /* must be first, so that a pointer to it is also a pointer to this struct */
    struct job_addition addition;
    struct arena arena;
    const char *session, *station;
    struct pasted_op {
        const char *seed;
        /* NULL if the pasted line resizes an existing booking, because that op is already made */
        struct intent *intent;
        int tag;
        int32_t seats; /* the number of seats that the line needs */
        struct outside_op op;
    } *all;
    size_t n, prepared, stored;
    int pauses;
};

static void destroy(struct job_addition *addition)
{
    SCOPED_FREE struct pasted_job *pasted = (struct pasted_job *)addition;
    for (size_t i = 0; i < pasted->n; i++) {
        outside_fini(&pasted->all[i].op);
    }
    arena_wipe(&pasted->arena);
    arena_fini(&pasted->arena);
}

static enum status prepare(const struct counter_job *job, struct store *reader,
                           struct pasted_op *one)
{
    const struct outside_source source = {.store = reader,
                                          .env = job->counter->env,
                                          .cost = job->counter->costs->phone,
                                          .station =
                                              ((const struct pasted_job *)job->addition)->station,
                                          .seed = one->seed};
    enum status status = outside_make(&source, one->intent, &one->op);
    if (status == OK) {
        one->op.jot.body.len--; /* Remove the body's closing brace, to append a field. */
        buf_printf(&one->op.jot.body, ",\"" PASTED_FIELD "\":%d}", one->tag);
    }
    return status;
}

static enum counter_next prepare_slice(struct counter_job *job, struct store *reader)
{
    struct pasted_job *pasted = (struct pasted_job *)job->addition;
    if (pasted->stored < pasted->prepared) {
        (void)thrd_sleep(&(struct timespec){.tv_nsec = PAUSE_NS}, nullptr);
    }
    while (job->status == OK && pasted->prepared < pasted->n &&
           pasted->prepared < pasted->stored + SLICE_LINES) {
        struct pasted_op *one = &pasted->all[pasted->prepared++];
        job->status = one->intent != nullptr ? prepare(job, reader, one) : OK;
    }
    return job->status == OK ? COUNTER_CHANGES : COUNTER_ANSWERS;
}

/* Stores the prepared lines. It pauses while kiosks are returning reserved places, because the last
 * lines would otherwise be refused. */
static void store_slice(struct counter_job *job, struct store *store)
{
    struct pasted_job *pasted = (struct pasted_job *)job->addition;
    for (; job->status == OK && pasted->stored < pasted->prepared; pasted->stored++) {
        struct pasted_op *one = &pasted->all[pasted->stored];
        if (pasted->pauses < PAUSES_MAX &&
            signup_places_are_awaited(store, pasted->session, one->seats)) {
            pasted->pauses++;
            break;
        }
        outside_submit(store, job->counter->env, &one->op);
        job->status = one->op.status;
    }
    job->next = job->status == OK && pasted->stored < pasted->n ? COUNTER_READS : COUNTER_CHANGES;
}

static void finish(struct counter_job *job, bool is_stored, struct arena *arena,
                   struct counter_answer *answer)
{
    const struct pasted_job *pasted = (const struct pasted_job *)job->addition;
    bool is_done = is_stored && job->status == OK && pasted->stored == pasted->n;
    counter_redirect(answer, arena_printf(arena, COUNTER_ROOT SIGNUPS_PATH "%s?after=%s",
                                          pasted->session, is_done ? "done" : "failed"));
    answer->status = SEND_AGAIN;
}

static void make_resizing(const struct turn *turn, const struct signup_plan *plan,
                          const struct signup_row *row, struct pasted_op *one)
{
    struct jot *jot = &one->op.jot;
    one->op.kind = OP_REBOOK;
    one->seats -= row->held->seats;
    stead_make_ids(
        turn->store, turn->counter->env, OP_REBOOK,
        arena_printf(turn->arena, "%s %s %d", one->seed, row->held->ticket, row->line.party),
        &jot->op, nullptr);
    buf_printf(&jot->body, "{\"ticket\":\"%s\"", row->held->ticket);
    put_text(&jot->body, "session", plan->session);
    put_int(&jot->body, "seats", row->line.party);
    put_text(&jot->body, "helper", turn->member.id);
    buf_putc(&jot->body, '}');
}

enum counter_next signups_begin_job(struct turn *turn, const struct signup_plan *plan)
{
    static const struct job_steps steps = {.change = store_slice, .finish = finish};
    const char *form_turn = form_take_pasted(turn->request->form, "turn", false, turn->arena);
    struct pasted_job *pasted = xalloc(sizeof *pasted);
    struct arena *kept = &pasted->arena;
    pasted->addition.destroy = destroy;
    turn->job->addition = &pasted->addition;
    pasted->session = arena_strdup(kept, plan->session);
    pasted->station = arena_strdup(kept, plan->of.series->station);
    pasted->all = arena_array(kept, plan->n + 1, sizeof *pasted->all);
    for (const struct signup_row *row = plan->rows; row < plan->rows + plan->n; row++) {
        if (row->step != SIGNUP_STEP_BOOK && row->step != SIGNUP_STEP_RESIZE) {
            continue;
        }
        struct pasted_op *one = &pasted->all[pasted->n++];
        one->seed = arena_printf(kept, "%s %s %td", turn->cookie, form_turn, row - plan->rows);
        one->tag = row->tag;
        one->seats = row->line.party;
        if (row->step == SIGNUP_STEP_RESIZE) {
            make_resizing(turn, plan, row, one);
        } else {
            one->intent = arena_alloc(kept, sizeof *one->intent);
            /* Cannot fail, because the plan has already checked the row. */
            (void)signup_compose(plan, row, one->intent);
        }
    }
    turn->job->steps = &steps;
    turn->job->kind = OP_BOOK;
    turn->job->read = prepare_slice;
    return COUNTER_READS;
}
