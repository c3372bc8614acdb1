#include "kiosk/audio/station_voice.h"

#include <stdlib.h>
#include <string.h>

#include <sys/resource.h>

#include "base/scope.h"
#include "base/thread.h"
#include "core/i18n/msg/devices.h"
#include "core/i18n/text.h"
#include "lib/speech/command.h"
#include "lib/speech/wave.h"

#define LOG_MODULE "speak"
#include "base/log.h"

enum {
    WHY_SIZE = 200,
    LISTENER_WAITS_MS = 3000,
    AHEAD_LIMIT_MS = 10 * 1000,
    AHEAD_LIMIT_MS_PER_BYTE = 50,
    RETRY_MS = 10 * 60 * 1000,
    NICER_BY = 10,
};

struct station_voice {
    struct station_voice_setup setup;
    char *path;
    struct clip_folder folder;
    struct thread thread;
    struct clip_plan plan; /* used only by the thread */
    /* ---- protected by the thread's mutex ---- */
    struct speak_texts *texts; /* owned: new texts that the thread has not taken yet */
    bool needs_test;           /* the command must be tested with the test sentence */
    bool has_failed;
    /* the command was slow or failed once during this visit, and is not used again in it */
    bool is_passed_over;
    bool is_idle;
};

static bool is_running(void *ctx)
{
    struct station_voice *self = ctx;
    thread_lock(&self->thread);
    bool is_stopping = self->thread.is_stopping;
    thread_unlock(&self->thread);
    return !is_stopping;
}

static enum voice_outcome run_ahead(struct station_voice *self, const char *text, struct buf *out,
                                    char why[WHY_SIZE])
{
    const struct voice_call call = {.command = self->setup.command,
                                    .text = text,
                                    .env = self->setup.env,
                                    .limit_ms = AHEAD_LIMIT_MS +
                                                AHEAD_LIMIT_MS_PER_BYTE * (int64_t)strlen(text),
                                    .is_wanted = is_running,
                                    .ctx = self};
    return voice_command_run(&call, out, why, WHY_SIZE);
}

/* Has the external speech command say a test sentence, and returns whether it works. */
static bool test_command(struct station_voice *self)
{
    struct buf sound = {};
    char why[WHY_SIZE] = "";
    enum voice_outcome outcome =
        run_ahead(self, text_get(self->setup.lang, MSG_MACHINE_SENTENCE), &sound, why);
    buf_fini(&sound);
    if (outcome == VOICE_UNWANTED) {
        return false;
    }
    bool works = outcome == VOICE_SPOKEN;
    thread_lock(&self->thread);
    bool has_changed = self->has_failed == works;
    self->has_failed = !works;
    thread_unlock(&self->thread);
    if (has_changed && works) {
        LOG_INFO("the voice command “%s” works again", self->setup.command);
    } else if (has_changed) {
        LOG_WARN("the voice command “%s” has failed, so the built-in voice is used: %s",
                 self->setup.command, why);
    }
    if (has_changed) {
        self->setup.changed(self->setup.ctx);
    }
    return works;
}

/* Makes the next planned clip. Returns false if there is nothing more to make for now. */
static bool make_clip(struct station_voice *self)
{
    const char *text = clip_plan_next(&self->plan);
    if (text == nullptr) {
        return false;
    }
    SCOPED_BUF sound = {};
    char why[WHY_SIZE] = "";
    enum voice_outcome outcome = run_ahead(self, text, &sound, why);
    bool works = outcome == VOICE_SPOKEN || (outcome != VOICE_UNWANTED && test_command(self));
    if (works) {
        clip_plan_put(&self->plan, outcome == VOICE_SPOKEN ? &sound : nullptr);
    }
    return works;
}

/* Sleeps until there are new texts or a test is due. The caller holds the mutex. */
static void wait_for_work(struct station_voice *self)
{
    while (!self->thread.is_stopping && !self->texts && !self->needs_test) {
        self->is_idle = true;
        if (!self->has_failed) {
            thread_sleep(&self->thread);
        } else if (!thread_sleep_ms(&self->thread, RETRY_MS)) {
            self->needs_test = true;
        }
    }
    self->is_idle = false;
}

static void *run(void *arg)
{
    struct station_voice *self = arg;
    /* On Linux this lowers the priority of only this thread, and of the programs that it starts. */
    (void)setpriority(PRIO_PROCESS, 0, getpriority(PRIO_PROCESS, 0) + NICER_BY);
    for (bool has_work = false; is_running(self);) {
        thread_lock(&self->thread);
        if (!has_work) {
            wait_for_work(self);
        }
        struct speak_texts *texts = self->texts;
        bool needs_test = self->needs_test || self->has_failed;
        self->texts = nullptr;
        self->needs_test = false;
        thread_unlock(&self->thread);
        if (texts) {
            clip_plan_make(&self->plan, &self->folder, texts);
            speak_texts_destroy(texts);
        }
        has_work = is_running(self) && (!needs_test || test_command(self)) && make_clip(self);
    }
    return nullptr;
}

void station_voice_create(const struct station_voice_setup *setup, struct station_voice **out)
{
    struct station_voice *self = xalloc(sizeof *self);
    *self =
        (struct station_voice){.setup = *setup, .path = xstrdup(setup->folder), .needs_test = true};
    self->folder = (struct clip_folder){self->path, voice_command_stamp(setup->command),
                                        setup->most_bytes, setup->spare_bytes};
    thread_init(&self->thread);
    *out = self;
}

void station_voice_load(struct station_voice *self, struct speak_texts *texts)
{
    thread_lock(&self->thread);
    speak_texts_destroy(self->texts);
    self->texts = texts;
    thread_wake(&self->thread);
    thread_unlock(&self->thread);
    if (!self->thread.is_started && thread_start(&self->thread, run, self) != OK) {
        LOG_ERR("the thread of the voice command cannot be started");
    }
}

void station_voice_destroy(struct station_voice *self)
{
    if (!self) {
        return;
    }
    thread_stop(&self->thread);
    thread_join(&self->thread);
    thread_fini(&self->thread);
    speak_texts_destroy(self->texts);
    clip_plan_fini(&self->plan);
    free(self->path);
    free(self);
}

static const int16_t *say_now(struct station_voice *self, const struct voice_call *call,
                              struct arena *arena, size_t *n)
{
    SCOPED_SECRET_BUF sound = {};
    struct wave wave;
    char why[WHY_SIZE] = "";
    const int16_t *samples = nullptr;
    enum voice_outcome outcome = voice_command_run(call, &sound, why, sizeof why);
    if (outcome == VOICE_SPOKEN && wave_read(sound.data, sound.len, &wave) == OK) {
        samples = wave_samples(&wave, arena, n);
    } else if (outcome != VOICE_UNWANTED) {
        LOG_WARN("the voice command is not waited for again during this visit: %s", why);
        thread_lock(&self->thread);
        self->is_passed_over = self->needs_test = true;
        thread_wake(&self->thread);
        thread_unlock(&self->thread);
    }
    return samples;
}

const int16_t *station_voice_say(struct station_voice *self, const char *text,
                                 bool (*is_wanted)(void *ctx), void *ctx, struct arena *arena,
                                 size_t *n)
{
    const int16_t *samples = clip_read(&self->folder, text, arena, n);
    thread_lock(&self->thread);
    bool is_usable = !self->has_failed && !self->is_passed_over;
    thread_unlock(&self->thread);
    if (samples != nullptr || is_wanted == nullptr || !is_usable || !voice_command_suits(text)) {
        return samples;
    }
    const struct voice_call call = {self->setup.command, text,      self->setup.env,
                                    LISTENER_WAITS_MS,   is_wanted, ctx};
    return say_now(self, &call, arena, n);
}

void station_voice_rest(struct station_voice *self)
{
    thread_lock(&self->thread);
    self->is_passed_over = false;
    if (self->has_failed) {
        self->needs_test = true;
        thread_wake(&self->thread);
    }
    thread_unlock(&self->thread);
}

bool station_voice_has_failed(struct station_voice *self)
{
    thread_lock(&self->thread);
    bool has_failed = self->has_failed;
    thread_unlock(&self->thread);
    return has_failed;
}

bool station_voice_is_idle(struct station_voice *self)
{
    thread_lock(&self->thread);
    bool is_idle = self->is_idle && !self->texts && !self->needs_test;
    thread_unlock(&self->thread);
    return is_idle;
}
