#include "service/engine/examiner.h"

#include <stdatomic.h>
#include <stdlib.h>

#include "base/thread.h"
#include "core/store/repair/examine.h"
#include "lib/db/db.h"
#include "service/registry/features.h"

#define LOG_MODULE "examiner"
#include "base/log.h"

/* After the start, the check of a large database is delayed until the kiosks have caught up. */
constexpr int LARGE_DELAY_MS = 10 * MINUTE_S * 1000;
constexpr int PAUSE_MS = DAY_S * 1000;

struct examiner {
    struct thread thread;
    struct examiner_setup setup;
    atomic_bool is_ending;
};

static void examine_once(struct examiner *self)
{
    char reason[DAMAGE_REASON_SIZE] = "", advice[DAMAGE_ADVICE_SIZE];
    struct store *store = nullptr;
    struct store_options options = {.mechanisms = mechanisms,
                                    .path = self->setup.db_path,
                                    .role = STORE_HUB,
                                    .access = STORE_READ_ONLY,
                                    .notes_damage = true,
                                    .env = self->setup.env};
    enum status status = store_open(&options, &store, reason, sizeof reason);
    if (status == OK) {
        db_interrupt_on(store_db(store), &self->is_ending);
        status = examine_and_note(store, reason);
    }
    store_close(store);
    if (status == ERR_PARSE && fault_find(self->setup.db_path, advice) == FAULT_DAMAGED) {
        LOG_ERR("%s", advice);
        if (self->setup.found != nullptr) {
            self->setup.found(self->setup.ctx);
        }
    } else if (status != OK && !atomic_load(&self->is_ending)) {
        LOG_WARN("the search for damage did not finish: %s", reason);
    }
}

/* Sleeps for `ms`, or until the thread is told to stop. Returns false if the thread must end. */
static bool sleep_for(struct examiner *self, int64_t ms)
{
    thread_lock(&self->thread);
    while (ms > 0 && !self->thread.is_stopping && thread_sleep_ms(&self->thread, ms)) {
    }
    bool goes_on = !self->thread.is_stopping;
    thread_unlock(&self->thread);
    return goes_on;
}

static void *run(void *ctx)
{
    struct examiner *self = ctx;
    int64_t pause_ms = examine_is_quick(self->setup.db_path) ? 0 : LARGE_DELAY_MS;
    for (; sleep_for(self, pause_ms); pause_ms = PAUSE_MS) {
        examine_once(self);
    }
    return nullptr;
}

enum status examiner_start(const struct examiner_setup *setup, struct examiner **out)
{
    struct examiner *self = xalloc(sizeof *self);
    self->setup = *setup;
    thread_init(&self->thread);
    *out = self;
    return thread_start(&self->thread, run, self);
}

void examiner_end(struct examiner *examiner)
{
    if (examiner == nullptr) {
        return;
    }
    atomic_store(&examiner->is_ending, true);
    thread_stop(&examiner->thread);
    thread_join(&examiner->thread);
    thread_fini(&examiner->thread);
    free(examiner);
}
