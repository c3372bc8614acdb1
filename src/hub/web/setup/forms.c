/* Handles the posted forms of the station setup wizard. Their fields have already been saved in the
 * steps' drafts. */
#include <stdlib.h>

#include "base/scope.h"
#include "base/str.h"
#include "hub/form/form.h"
#include "hub/web/setup/rows.h"
#include "service/setup/station.h"

/* The job that creates a new station. It carries the wizard's answers (`order`) to the hub's writer
 * thread. */
struct order_job {
    /* must be first, so that a pointer to it is also a pointer to this struct */
    struct job_addition addition;
    struct arena arena;
    struct setup_order order;
};

static void destroy_order(struct job_addition *addition)
{
    SCOPED_FREE struct order_job *order_job = (struct order_job *)addition;
    json_decref(order_job->order.facts);
    arena_fini(&order_job->arena);
}

/* Erases the wizard's drafts once the station is stored, so that the next station begins with empty
 * steps. */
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
    return arena_printf(arena, SETUP_DONE "?station=%s", station);
}

static void store_station(struct counter_job *job, struct store *store)
{
    struct order_job *order_job = (struct order_job *)job->addition;
    const char *station = nullptr;
    job->status = setup_start_station(store, &order_job->order, &order_job->arena, &station);
    if (job->status == OK) {
        job->verdict.code = VERDICT_ACCEPTED;
        (void)str_copy(job->onward, sizeof job->onward, link_done(&order_job->arena, station));
    }
}

static void finish(struct counter_job *job, bool is_stored, struct arena *arena,
                   struct counter_answer *answer)
{
    const char *link = job->onward;
    if (!is_stored || job->status != OK) {
        link = counter_add_query(arena, step_link(arena, STEP_PROGRAMMES),
                                 job->status == ERR_PARSE ? "why=unfit" : "why=busy");
    }
    counter_redirect(answer, arena_printf(arena, COUNTER_ROOT "%s", link));
}

/* Copies the strings of `order`, the description of the new station, into the arena, because
 * `order` outlives the HTTP request's memory. */
static void keep_texts(struct setup_order *order, struct arena *arena)
{
    const char **keys = arena_array(arena, order->programmes_len, sizeof *keys);
    for (size_t i = 0; i < order->programmes_len; i++) {
        keys[i] = arena_strdup(arena, order->programmes[i]);
    }
    for (int i = 0; i < SETUP_FIELDS; i++) {
        order->answers.texts[i] = arena_strdup(arena, order->answers.texts[i]);
    }
    for (int i = 0; i < NEARBY_LISTS; i++) {
        order->nearby.lines[i] = arena_strdup(arena, order->nearby.lines[i]);
    }
    for (int i = 0; i < ESSENTIAL_COUNT; i++) {
        const char **nearest = &order->lacking.nearest[i];
        *nearest = *nearest != nullptr ? arena_strdup(arena, *nearest) : nullptr;
    }
    order->programmes = keys;
    order->kind = arena_strdup(arena, order->kind);
    order->model = order->model != nullptr ? arena_strdup(arena, order->model) : nullptr;
    order->night_phone = arena_strdup(arena, order->night_phone);
}

/* Starts the job that creates the station. It reads the posted form rather than the draft, so it
 * creates what was shown, whatever another tab has ticked since. */
static enum counter_next start_job(struct wizard *wizard, bool is_first)
{
    static const struct job_steps steps = {nullptr, store_station, finish};
    struct turn *turn = wizard->turn;
    if (!wizard_read_examples(wizard)) {
        return COUNTER_ANSWERS;
    }
    wizard->fields = turn->request->form;
    struct setup_rows rows = setup_rows_read(wizard);
    if (rows.is_suggestion || rows.has_mistake) {
        return step_go_to_problems(turn, STEP_PROGRAMMES);
    }
    struct order_job *order_job = xalloc(sizeof *order_job);
    order_job->addition = (struct job_addition){erase_drafts, destroy_order};
    turn->job->addition = &order_job->addition;
    turn->job->admin.by = turn->member;
    order_job->order = setup_rows_make_order(wizard, &rows);
    order_job->order.by = &turn->job->admin.by;
    order_job->order.is_first = is_first;
    keep_texts(&order_job->order, &order_job->arena);
    turn->job->steps = &steps;
    return COUNTER_CHANGES;
}

enum counter_next setup_take_step(struct turn *turn)
{
    struct wizard wizard;
    const char *form = turn->request->form;
    int step = step_find(turn->rest);
    if (!wizard_enter(turn, step < SETUP_STEPS ? step : -1, &wizard)) {
        return COUNTER_ANSWERS;
    }
    const char *move = form_take_pasted(form, "move", false, turn->arena);
    const char *link = step_link(turn->arena, step);
    bool is_first = form_take_pasted(form, "first", false, turn->arena)[0] != '\0';
    const char *started = setup_find_started(
        turn->store, form_take_pasted(form, "started", false, turn->arena), is_first && step > 0);
    if (started != nullptr) {
        counter_discard_draft(turn, link);
        return turn_go(turn, link_done(turn->arena, started));
    }
    if (str_equal(move, "back") && step > 0) {
        return turn_go(turn, step_link(turn->arena, step - 1));
    }
    if (wizard.unfinished <= step && wizard.unfinished < STEP_PROGRAMMES) {
        return step_go_to_problems(turn, wizard.unfinished);
    }
    if (step < STEP_PROGRAMMES || str_equal(move, "promises")) {
        return turn_go(turn, step_link(turn->arena, step + 1));
    }
    return str_equal(move, "next") ? start_job(&wizard, is_first) : turn_go(turn, link);
}
