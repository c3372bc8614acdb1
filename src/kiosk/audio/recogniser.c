#include "kiosk/audio/recogniser.h"

#include <stdlib.h>
#include <string.h>

#include "base/arena.h"
#include "base/scope.h"
#include "base/str.h"
#include "base/thread.h"
#include "base/utf8.h"
#include "base/wipe.h"
#include "lib/speech/opus.h"
#include "lib/wyoming/wyoming.h"
#include "service/search/transcript.h"

#define LOG_MODULE "recogniser"
#include "base/log.h"

static_assert((int)WYOMING_RATE_HZ == (int)OPUS_RATE_HZ, "recordings are sent as they are");

enum {
    CHECK_LIMIT_MS = 5000,
    CHECK_READY_EVERY_MS = 15000,
    CHECK_DOWN_EVERY_MS = 2000,
    /* how many health checks may fail after the start, while the server may be loading its model,
     * before staff are told that it is down */
    LOADING_CHECKS = 30,
    FAILURES_MOST = 3,
};

struct recogniser {
    struct wyoming_address address;
    struct recogniser_calls calls;
    struct thread thread;
    /* ---- protected by the thread's mutex ---- */
    enum recogniser_health health;
    int64_t wanted;
    struct recogniser_job job;
    struct buf samples; /* the samples of the waiting job; empty if there is none */
    /* ---- used only by the thread ---- */
    int64_t running; /* the id of the running job; 0 during a check */
    int failed_checks, failed_jobs;
};

/* Returns whether the running request should go on. A recording must still be the wanted one, and a
 * check is abandoned as soon as a recording waits. */
static bool is_wanted(void *ctx)
{
    struct recogniser *self = ctx;
    thread_lock(&self->thread);
    bool goes_on = !self->thread.is_stopping &&
                   (self->running != 0 ? self->running == self->wanted : self->samples.len == 0);
    thread_unlock(&self->thread);
    return goes_on;
}

static const char *explain(enum status status)
{
    switch (status) {
    case ERR_BUSY:
        return "it did not answer in time";
    case ERR_IO:
        return "it is not running, or it gave up";
    case ERR_NOT_FOUND:
        return "the server offers no speech recognition";
    default:
        return "its answer is not in the Wyoming protocol";
    }
}

static void check(struct recogniser *self)
{
    self->running = 0;
    enum status status =
        wyoming_check(&(struct wyoming_call){&self->address, CHECK_LIMIT_MS, is_wanted, self});
    enum recogniser_health before = recogniser_get_health(self);
    enum recogniser_health health = RECOGNISER_READY;
    if (status != OK) {
        health = RECOGNISER_DOWN;
    } else if (self->failed_jobs >= FAILURES_MOST) {
        health = RECOGNISER_FAILING;
    }
    if (!is_wanted(self) || health == before ||
        (status != OK && before == RECOGNISER_ABSENT && ++self->failed_checks < LOADING_CHECKS)) {
        return;
    }
    if (status != OK) {
        LOG_WARN("the speech recogniser is unavailable: %s", explain(status));
        self->failed_jobs = 0;
    }
    thread_lock(&self->thread);
    self->health = health;
    thread_unlock(&self->thread);
    self->calls.health_changed(self->calls.ctx);
}

/* Copies the recognised text to `out`. A text that is too long is cut between two characters, and
 * ends in an ellipsis. */
static void copy_words(char out[NOTE_WORDS_SIZE], const char *text)
{
    if (str_copy(out, NOTE_WORDS_SIZE, text)) {
        return;
    }
    size_t len = NOTE_WORDS_SIZE - sizeof "…";
    while (!utf8_is_valid(text, len)) {
        len--;
    }
    memcpy(out, text, len);
    memcpy(out + len, "…", sizeof "…");
}

static void transcribe(struct recogniser *self, struct recogniser_job job,
                       const struct buf *samples)
{
    SCOPED_SECRET_BUF raw = {};
    SCOPED_SECRET_ARENA arena = {};
    self->running = job.id;
    enum status status =
        wyoming_transcribe(&(struct wyoming_call){&self->address, job.limit_ms, is_wanted, self},
                           job.lang == LANG_EN ? "en" : "zh", (const void *)samples->data,
                           samples->len / sizeof(int16_t), &raw);
    if (is_wanted(self)) {
        struct note_news news = {.id = job.id, .kind = status == OK ? NOTE_HEARD : NOTE_UNANSWERED};
        SCOPED_WIPE(news);
        copy_words(news.words, transcript_clean(&arena, raw.data != nullptr ? raw.data : ""));
        self->calls.news(self->calls.ctx, &news);
        self->failed_jobs = status == OK ? 0 : self->failed_jobs + 1;
        if (status != OK) {
            LOG_WARN("the speech recogniser gave no transcript: %s", explain(status));
        }
    }
}

static void *run(void *ctx)
{
    struct recogniser *self = ctx;
    for (bool is_over = false; !is_over;) {
        check(self);
        thread_lock(&self->thread);
        if (self->samples.len == 0 && !self->thread.is_stopping) {
            (void)thread_sleep_ms(&self->thread, self->health == RECOGNISER_READY
                                                     ? CHECK_READY_EVERY_MS
                                                     : CHECK_DOWN_EVERY_MS);
        }
        struct recogniser_job job = self->job;
        struct buf samples = self->samples;
        self->samples = (struct buf){};
        is_over = self->thread.is_stopping;
        thread_unlock(&self->thread);
        if (samples.len > 0) {
            transcribe(self, job, &samples);
        }
        buf_wipe(&samples);
    }
    return nullptr;
}

struct recogniser *recogniser_start(const char *uri, const struct recogniser_calls *calls)
{
    if (uri == nullptr) {
        return nullptr;
    }
    struct recogniser *self = xalloc(sizeof *self);
    *self = (struct recogniser){.calls = *calls};
    thread_init(&self->thread);
    if (!wyoming_parse_uri(uri, &self->address) || thread_start(&self->thread, run, self) != OK) {
        LOG_ERR("the speech recogniser is unavailable: its thread cannot be started");
        recogniser_end(self);
        return nullptr;
    }
    return self;
}

enum recogniser_health recogniser_get_health(struct recogniser *self)
{
    if (self == nullptr) {
        return RECOGNISER_ABSENT;
    }
    thread_lock(&self->thread);
    enum recogniser_health health = self->health;
    thread_unlock(&self->thread);
    return health;
}

void recogniser_want(struct recogniser *self, int64_t id)
{
    if (self != nullptr) {
        thread_lock(&self->thread);
        self->wanted = id;
        thread_unlock(&self->thread);
    }
}

void recogniser_submit(struct recogniser *self, struct recogniser_job job, const int16_t *samples,
                       size_t n)
{
    if (self == nullptr) {
        return;
    }
    thread_lock(&self->thread);
    if (job.id == self->wanted) {
        self->job = job;
        buf_wipe(&self->samples);
        buf_append(&self->samples, samples, n * sizeof *samples);
        thread_wake(&self->thread);
    }
    thread_unlock(&self->thread);
}

void recogniser_end(struct recogniser *self)
{
    if (self != nullptr) {
        thread_stop(&self->thread);
        thread_join(&self->thread);
        thread_fini(&self->thread);
        free(self);
    }
}
