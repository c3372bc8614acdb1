#include "hub/threads/repairer.h"

#include <stdlib.h>

#include "base/arena.h"
#include "base/thread.h"
#include "features/requests/jot_repair.h"

#define LOG_MODULE "repairer"
#include "base/log.h"

constexpr int HTTP_OK = 200;

struct repairer {
    /* must be first, so that a pointer to the job is also a pointer to this struct */
    struct shell_job job;
    struct shell *shell;
    const struct hub_keys *keys;
    struct jot_repair repair;
    struct thread thread;
    int answer; /* the HTTP status of the job, or 0 while it runs; under the thread's mutex */
};

static void advance(void *ctx, struct store *store)
{
    struct repairer *repairer = ctx;
    jot_repair_advance(store, repairer->keys, &repairer->repair);
}

static void on_done(struct shell_job *job, const struct hub_answer *answer)
{
    struct repairer *repairer = (struct repairer *)job;
    thread_lock(&repairer->thread);
    repairer->answer = answer->http_status;
    thread_wake(&repairer->thread);
    thread_unlock(&repairer->thread);
}

/* Runs one step of the repair on the writer thread. Returns false if the step was not stored. */
static bool run_on_writer(struct repairer *repairer)
{
    repairer->answer = 0;
    repairer->job = (struct shell_job){
        .request = {.change = advance, .change_ctx = repairer, .needs_free_disk = true},
        .done = on_done};
    if (shell_submit(repairer->shell, &repairer->job) != SHELL_TAKEN) {
        return false;
    }
    thread_lock(&repairer->thread);
    while (repairer->answer == 0) {
        thread_sleep(&repairer->thread);
    }
    bool is_stored = repairer->answer == HTTP_OK;
    thread_unlock(&repairer->thread);
    return is_stored;
}

static void *run(void *ctx)
{
    struct repairer *repairer = ctx;
    bool is_going = run_on_writer(repairer);
    int count = 0;
    for (; is_going && repairer->repair.op != 0; count++) {
        is_going = jot_repair_derive(&repairer->repair, &contact_cost_real) == OK &&
                   run_on_writer(repairer);
    }
    if (!is_going) {
        LOG_WARN("the repair of contact keys was interrupted; it continues at the next start");
    } else if (count > 0) {
        LOG_INFO("repaired the contact keys of %d requests that staff had noted", count);
    }
    keys_wipe(&repairer->repair, sizeof repairer->repair);
    return nullptr;
}

enum status repairer_start(struct shell *shell, const struct hub_keys *keys, struct repairer **out)
{
    struct repairer *repairer = xalloc(sizeof *repairer);
    repairer->shell = shell;
    repairer->keys = keys;
    thread_init(&repairer->thread);
    *out = repairer;
    return thread_start(&repairer->thread, run, repairer);
}

void repairer_end(struct repairer *repairer)
{
    if (repairer != nullptr) {
        thread_join(&repairer->thread);
        thread_fini(&repairer->thread);
        free(repairer);
    }
}
