/* Takes the wizard's forms. Their fields are in the drafts by now. */
#include <stdlib.h>

#include "base/str.h"
#include "hub/form/form.h"
#include "hub/web/setup/steps.h"
#include "service/setup/station.h"

/* The order on its way to the writer. */
struct order_job {
    struct job_addition addition; /* first, so that one leads to the other */
    struct arena arena;
    struct setup_answers answers;
    struct setup_order order;
};

static void destroy_order(struct job_addition *addition)
{
    struct order_job *order_job = (struct order_job *)addition;
    arena_fini(&order_job->arena);
    free(order_job);
}

/* The station is stored, so the next one begins with empty steps. */
static void erase_drafts(struct counter_job *job, struct store *store)
{
    struct order_job *order_job = (struct order_job *)job->addition;
    for (int step = 0; step <= STEP_PROGRAMMES; step++) {
        form_draft_put(store, &(struct form_draft){.member = job->admin.by.id,
                                                   .form = step_link(&order_job->arena, step)});
    }
}

static const char *link_done(struct arena *arena, const char *station)
{
    return arena_printf(arena, COUNTER_CONTENT "?station=%s&" SETUP_STARTED "=1", station);
}

static void store_station(struct counter_job *job, struct store *store)
{
    struct order_job *order_job = (struct order_job *)job->addition;
    const char *station = NULL;
    job->status = setup_start_station(store, &order_job->order, &order_job->arena, &station);
    if (job->status == OK) {
        job->verdict.code = VERDICT_ACCEPTED;
        (void)str_copy(job->onward, sizeof job->onward, link_done(&order_job->arena, station));
    }
}

static void finish(struct counter_job *job, bool is_stored, struct arena *arena,
                   struct counter_answer *answer)
{
    const char *link = is_stored && job->status == OK
                           ? job->onward
                           : counter_add_query(arena, step_link(arena, STEP_PROMISES),
                                               job->status == ERR_PARSE ? "why=unfit" : "why=busy");
    counter_redirect(answer, arena_printf(arena, COUNTER_ROOT "%s", link));
}

static enum counter_next start_job(struct turn *turn, bool is_first)
{
    static const struct job_steps steps = {NULL, store_station, finish};
    const struct env *env = turn->counter->env;
    struct order_job *order_job = xalloc(sizeof *order_job);
    order_job->addition = (struct job_addition){erase_drafts, destroy_order};
    for (int table = 0; table < SETUP_TABLES; table++) {
        step_read_table(step_draft(turn, table).fields, (enum setup_table)table, &order_job->arena,
                        &order_job->answers);
    }
    turn->job->admin.by = turn->member;
    order_job->order = (struct setup_order){.by = &turn->job->admin.by,
                                            .answers = &order_job->answers,
                                            .is_first = is_first,
                                            .needs_counter_page = !turn->request->is_for_all,
                                            .today = day_of_instant(env->wall(env->ctx))};
    step_read_programmes(turn->request->form, &order_job->arena, &order_job->order);
    turn->job->addition = &order_job->addition;
    turn->job->steps = &steps;
    return COUNTER_CHANGES;
}

enum counter_next setup_take_step(struct turn *turn)
{
    const char *form = turn->request->form;
    int step = step_require(turn);
    if (step < 0) {
        return COUNTER_ANSWERS;
    }
    const char *move = form_take_pasted(form, "move", false, turn->arena);
    const char *link = step_link(turn->arena, step);
    bool is_first = form_take_pasted(form, "first", false, turn->arena)[0] != '\0';
    const char *started = setup_find_started(
        turn->store, form_take_pasted(form, "started", false, turn->arena), is_first && step > 0);
    if (started != NULL) {
        counter_discard_draft(turn, link);
        return turn_go(turn, link_done(turn->arena, started));
    }
    if (str_equal(move, "more")) {
        return turn_go(turn, counter_add_query(turn->arena, link, "more=1"));
    }
    if (str_equal(move, "back") && step > 0) {
        return turn_go(turn, step_link(turn->arena, step - 1));
    }
    int unfinished = step_find_unfinished(turn, step_read_answers(turn), step + 1);
    if (unfinished >= 0) {
        return step_go_to_problems(turn, unfinished);
    }
    return step == STEP_PROMISES ? start_job(turn, is_first)
                                 : turn_go(turn, step_link(turn->arena, step + 1));
}
