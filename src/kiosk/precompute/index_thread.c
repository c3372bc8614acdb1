#include "kiosk/precompute/index_thread.h"

#include <pthread.h>
#include <stdlib.h>

#include "base/str.h"
#include "kiosk/precompute/index.h"

#define LOG_MODULE "search"
#include "base/log.h"

enum { WHY_SIZE = 512, AGAIN_MS = 10000 };

struct index_thread {
    pthread_t thread;
    bool is_running, is_wanted; /* the main thread's */
    bool has_failed;            /* the thread's while it runs */
    int64_t failed_ms;
    struct index_setup setup;
    char station[META_VALUE_MAX]; /* as it was when the thread began */
    struct index_calls calls;
};

static int64_t now_ms(const struct index_thread *self)
{
    const struct env *env = self->setup.store.env;
    return env->mono_ms(env->ctx);
}

static bool make(struct index_thread *self)
{
    const struct index_setup *setup = &self->setup;
    struct store *store = NULL;
    enum index_outcome outcome = INDEX_WAS_THERE;
    char why[WHY_SIZE] = "unknown error";
    enum status status = store_open(&setup->store, &store, why, sizeof why);
    const struct catalogue *catalogue = status == OK ? store_catalogue(store) : NULL;
    if (catalogue) {
        status = index_make(setup->path, catalogue, self->station, &outcome, why, sizeof why);
    }
    if (status != OK) {
        LOG_ERR("cannot build the search index: %s", why);
        self->failed_ms = now_ms(self);
    }
    self->has_failed = status != OK;
    store_close(store);
    return status == OK && outcome == INDEX_MADE;
}

static void *run(void *arg)
{
    struct index_thread *self = arg;
    bool is_new = make(self);
    self->calls.done(self->calls.ctx, is_new);
    return NULL;
}

void index_create(const struct index_setup *setup, const struct index_calls *calls,
                  struct index_thread **out)
{
    struct index_thread *self = xalloc(sizeof *self);
    *self = (struct index_thread){.setup = *setup, .calls = *calls};
    self->setup.store.access = STORE_READ_ONLY;
    *out = self;
}

void index_want(struct index_thread *self)
{
    self->is_wanted = self->is_running;
    if (self->is_running) {
        return;
    }
    (void)str_copy(self->station, sizeof self->station, self->setup.station);
    self->is_running = pthread_create(&self->thread, NULL, run, self) == 0;
    if (!self->is_running) {
        LOG_WARN("cannot build the search index: its thread cannot be started");
    }
}

void index_want_again(struct index_thread *self)
{
    if (!self->is_running && self->has_failed && now_ms(self) - self->failed_ms >= AGAIN_MS) {
        index_want(self);
    }
}

static void join(struct index_thread *self)
{
    if (self->is_running) {
        pthread_join(self->thread, NULL);
    }
    self->is_running = false;
}

void index_take(struct index_thread *self)
{
    join(self);
    if (self->is_wanted) {
        index_want(self);
    }
}

void index_destroy(struct index_thread *self)
{
    if (!self) {
        return;
    }
    join(self);
    free(self);
}
