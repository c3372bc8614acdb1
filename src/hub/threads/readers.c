#include "hub/threads/readers.h"

#include <pthread.h>
#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>

#include "base/arena.h"
#include "base/crash.h"
#include "base/hash.h"

#define LOG_MODULE "readers"
#include "base/log.h"

struct reader {
    struct readers *readers;
    pthread_t id;
    struct store *store;
    pthread_cond_t called;
    bool is_busy; /* protected by the pool's mutex, as are the fields below */
    bool has_ended;
    bool is_strangers, is_background;
    uint64_t lane;
};

struct readers {
    struct store_options options;
    size_t background_max;
    pthread_mutex_t mutex; /* protects what follows */
    TAILQ_HEAD(, reader_job) queue;
    struct reader all[READERS_MAX];
    size_t started;
    bool is_stopping;
};

uint64_t readers_lane(const char *kind, const char *name)
{
    return hash_part(hash_part(HASH_BEGIN, kind), name);
}

static bool must_wait(const struct readers *readers, const struct reader_job *job)
{
    for (size_t i = 0; i < readers->started; i++) {
        const struct reader *reader = &readers->all[i];
        if (reader->is_busy &&
            (reader->lane == job->lane || (reader->is_strangers && job->is_strangers))) {
            return true;
        }
    }
    return false;
}

static bool has_background_room(const struct readers *readers)
{
    size_t n = 0;
    for (size_t i = 0; i < readers->started; i++) {
        n += readers->all[i].is_busy && readers->all[i].is_background;
    }
    return n < readers->background_max;
}

/* Returns the oldest queued job that may run now, because no job of its lane (queue) is running, or
 * NULL. Background jobs come last. */
static struct reader_job *find_ready(const struct readers *readers)
{
    struct reader_job *background = nullptr;
    bool has_room = has_background_room(readers);
    for (struct reader_job *job = TAILQ_FIRST(&readers->queue); job != nullptr;
         job = TAILQ_NEXT(job, queue)) {
        if (!job->is_background && !must_wait(readers, job)) {
            return job;
        }
        if (job->is_background && has_room && background == nullptr && !must_wait(readers, job)) {
            background = job;
        }
    }
    return background;
}

static void *run(void *ctx);

static bool start_thread(struct readers *readers)
{
    struct reader *reader = &readers->all[readers->started];
    reader->readers = readers;
    if (crash_start_thread(&reader->id, run, reader) != 0) {
        return false;
    }
    readers->started++;
    return true;
}

/* Finds a thread for the next job that could run now. It prefers the first threads, whose
 * connections have already loaded the content and planned their statements. The mutex is held. */
static void dispatch(struct readers *readers)
{
    if (find_ready(readers) == nullptr) {
        return;
    }
    for (size_t i = 0; i < readers->started; i++) {
        if (!readers->all[i].is_busy && !readers->all[i].has_ended) {
            pthread_cond_signal(&readers->all[i].called);
            return;
        }
    }
    if (readers->started < READERS_MAX && !readers->is_stopping && !start_thread(readers)) {
        LOG_WARN("cannot start another thread for staff pages, so they wait for each other");
    }
}

static void wake_all(struct readers *readers)
{
    for (size_t i = 0; i < readers->started; i++) {
        pthread_cond_signal(&readers->all[i].called);
    }
}

static bool open_store(struct reader *reader)
{
    char why[512] = "";
    if (reader->store == nullptr &&
        store_open(&reader->readers->options, &reader->store, why, sizeof why) != OK) {
        LOG_ERR("staff pages have one thread less: %s", why);
        return false;
    }
    return true;
}

static void *run(void *ctx)
{
    struct reader *reader = ctx;
    struct readers *readers = reader->readers;
    bool is_open = open_store(reader);
    pthread_mutex_lock(&readers->mutex);
    while (is_open && !(readers->is_stopping && TAILQ_EMPTY(&readers->queue))) {
        struct reader_job *job = find_ready(readers);
        if (job == nullptr) {
            pthread_cond_wait(&reader->called, &readers->mutex);
            continue;
        }
        TAILQ_REMOVE(&readers->queue, job, queue);
        reader->is_busy = true;
        reader->lane = job->lane;
        reader->is_strangers = job->is_strangers;
        reader->is_background = job->is_background;
        dispatch(readers);
        pthread_mutex_unlock(&readers->mutex);
        job->run(job, reader->store);
        crash_set_place((struct crash_place){});
        pthread_mutex_lock(&readers->mutex);
        reader->is_busy = false;
    }
    reader->has_ended = true;
    wake_all(readers);
    pthread_mutex_unlock(&readers->mutex);
    return nullptr;
}

enum status readers_start(const struct store_options *options, struct readers **out, char *why,
                          size_t why_size)
{
    struct readers *readers = xalloc(sizeof *readers);
    readers->options = *options;
    readers->options.access = STORE_READ_ONLY;
    long half = sysconf(_SC_NPROCESSORS_ONLN) / 2;
    if (half < 1) {
        readers->background_max = 1;
    } else if (half > READERS_MAX / 2) {
        readers->background_max = READERS_MAX / 2;
    } else {
        readers->background_max = (size_t)half;
    }
    pthread_mutex_init(&readers->mutex, nullptr);
    for (size_t i = 0; i < READERS_MAX; i++) {
        pthread_cond_init(&readers->all[i].called, nullptr);
    }
    TAILQ_INIT(&readers->queue);
    enum status status = store_open(&readers->options, &readers->all[0].store, why, why_size);
    pthread_mutex_lock(&readers->mutex);
    if (status == OK && !start_thread(readers)) {
        snprintf(why, why_size, "the thread for staff pages cannot be started");
        status = ERR_LIMIT;
    }
    pthread_mutex_unlock(&readers->mutex);
    if (status != OK) {
        readers_end(readers);
        return status;
    }
    *out = readers;
    return OK;
}

static bool has_lane_room(const struct readers *readers, const struct reader_job *next)
{
    size_t n = 0;
    for (const struct reader_job *job = TAILQ_FIRST(&readers->queue); job != nullptr;
         job = TAILQ_NEXT(job, queue)) {
        n += job->lane == next->lane && job->is_of_crowd == next->is_of_crowd;
    }
    return n < (next->is_of_crowd ? READERS_CROWD_MAX : READERS_LANE_MAX);
}

bool readers_submit(struct readers *readers, struct reader_job *job)
{
    pthread_mutex_lock(&readers->mutex);
    bool is_taken = !readers->is_stopping && has_lane_room(readers, job);
    if (is_taken) {
        TAILQ_INSERT_TAIL(&readers->queue, job, queue);
        dispatch(readers);
    }
    pthread_mutex_unlock(&readers->mutex);
    return is_taken;
}

void readers_continue(struct readers *readers, struct reader_job *job)
{
    pthread_mutex_lock(&readers->mutex);
    TAILQ_INSERT_TAIL(&readers->queue, job, queue);
    dispatch(readers);
    pthread_mutex_unlock(&readers->mutex);
}

void readers_end(struct readers *readers)
{
    if (readers == nullptr) {
        return;
    }
    pthread_mutex_lock(&readers->mutex);
    readers->is_stopping = true;
    wake_all(readers);
    pthread_mutex_unlock(&readers->mutex);
    for (size_t i = 0; i < readers->started; i++) {
        pthread_join(readers->all[i].id, nullptr);
    }
    for (size_t i = 0; i < READERS_MAX; i++) {
        store_close(readers->all[i].store);
        pthread_cond_destroy(&readers->all[i].called);
    }
    pthread_mutex_destroy(&readers->mutex);
    free(readers);
}
