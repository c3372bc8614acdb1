#include "kiosk/audio/microphone.h"

#include <stdlib.h>
#include <string.h>

#include <SDL.h>
#include <dirent.h>

#include "base/arena.h"
#include "base/thread.h"
#include "core/crypto/keys.h"
#include "kiosk/app/listen.h"
#include "kiosk/app/note.h"
#include "kiosk/audio/inputs.h"
#include "kiosk/audio/loudness.h"
#include "kiosk/audio/sound.h"
#include "lib/speech/opus.h"

#define LOG_MODULE "note"
#include "base/log.h"

enum { SAMPLES_MOST = NOTE_MOST_S * OPUS_RATE_HZ, WHY_SIZE = 300 };
enum { DRAFT_LIMIT_MS = 60000 };

struct microphone {
    struct microphone_calls calls;
    struct thread thread;
    /* ---- protected by the thread's mutex ---- */
    bool has_command;
    enum note_command command; /* what is to be done next */
    int64_t id;                /* of the recording it is about */
    int volume;
    enum lang lang;
    int16_t *samples; /* SAMPLES_MOST of them; NULL: nothing is recorded */
    size_t n;
    struct sound *sound; /* open */
    /* ---- the thread's own ---- */
    struct loudness loudness;
    struct sound_input input;
    struct input_meters *meters; /* during NOTE_TRY */
};

/* A sound card with something to record from has a file pcmC0D0c or the like. */
static bool has_capture_device(void)
{
    bool is_there = false;
    DIR *folder = opendir("/dev/snd");
    if (!folder) {
        return false;
    }
    for (const struct dirent *entry = readdir(folder); entry && !is_there;
         entry = readdir(folder)) {
        is_there = strncmp(entry->d_name, "pcm", 3) == 0 &&
                   entry->d_name[strlen(entry->d_name) - 1] == 'c';
    }
    closedir(folder);
    return is_there;
}

bool microphone_is_possible(const struct catalogue *catalogue, const char *name)
{
    char why[WHY_SIZE];
    const struct station *station = catalogue ? catalogue_find_station(catalogue, name) : NULL;
    if (!station || !station->has_microphone) {
        return false;
    }
    if (!opus_is_there(why, sizeof why)) {
        LOG_WARN("%s", why);
        return false;
    }
    if (!sound_has_server() && !has_capture_device()) {
        LOG_WARN("voice recording is unavailable: this machine has no microphone");
        return false;
    }
    return true;
}

bool microphone_has_come(const struct catalogue *catalogue, const char *name)
{
    char why[WHY_SIZE];
    const struct station *station = catalogue ? catalogue_find_station(catalogue, name) : NULL;
    return station && station->has_microphone && has_capture_device() &&
           opus_is_there(why, sizeof why);
}

/* ---- on the threads ---- */

static void tell(struct microphone *self, int64_t id, enum note_news_kind kind, int seconds,
                 const struct buf *ogg)
{
    struct note_news news = {.id = id,
                             .kind = kind,
                             .seconds = seconds,
                             .ogg = ogg ? ogg->data : NULL,
                             .ogg_len = ogg ? ogg->len : 0,
                             .level = loudness_grade(&self->loudness),
                             .is_steady =
                                 kind == NOTE_READY && loudness_is_steady(&self->loudness)};
    if (self->meters) {
        if (self->input.state > INPUT_CLOSED) {
            inputs_judge(&self->loudness, &self->input);
        }
        news.inputs = (struct sound_inputs){.items = {self->input}, .n = 1};
        inputs_read_meters(self->meters, &news.inputs);
    }
    self->calls.news(self->calls.ctx, &news);
}

/* On the device's own thread. */
static void SDLCALL take(void *ctx, Uint8 *bytes, int size)
{
    struct microphone *self = ctx;
    size_t n = (size_t)size / sizeof *self->samples;
    thread_lock(&self->thread);
    size_t before = self->n, room = SAMPLES_MOST - before;
    n = n < room ? n : room;
    memcpy(self->samples + before, bytes, n * sizeof *self->samples);
    self->n = before + n;
    thread_wake(&self->thread);
    thread_unlock(&self->thread);
}

static SDL_AudioDeviceID open_device(struct microphone *self, enum note_command command)
{
    SDL_AudioDeviceID device = 0;
    pthread_mutex_lock(self->calls.audio);
    bool is_on = SDL_InitSubSystem(SDL_INIT_AUDIO) == 0;
    if (is_on) {
        device = inputs_open(self->calls.input, take, self, &self->input);
    }
    if (device == 0) {
        LOG_ERR("cannot open the microphone: %s", SDL_GetError());
    } else {
        self->input.state = INPUT_DEAD;
    }
    if (is_on && command == NOTE_TRY) {
        self->meters = inputs_start_meters(&self->input);
    } else if (is_on && device == 0) {
        SDL_QuitSubSystem(SDL_INIT_AUDIO);
    }
    pthread_mutex_unlock(self->calls.audio);
    return device;
}

static void close_device(struct microphone *self, SDL_AudioDeviceID device)
{
    pthread_mutex_lock(self->calls.audio);
    if (self->meters) {
        inputs_end_meters(self->meters);
        self->meters = NULL;
    }
    if (device != 0) {
        SDL_CloseAudioDevice(device);
    }
    SDL_QuitSubSystem(SDL_INIT_AUDIO);
    pthread_mutex_unlock(self->calls.audio);
}

static void wipe(struct microphone *self)
{
    if (self->samples) {
        keys_wipe(self->samples, SAMPLES_MOST * sizeof *self->samples);
    }
    free(self->samples);
    self->samples = NULL;
    self->n = 0;
    keys_wipe(&self->loudness, sizeof self->loudness);
}

/* Waits for more than *n samples, and sets *n. False: there is something else to do. */
static bool wait_for_samples(struct microphone *self, size_t *n)
{
    thread_lock(&self->thread);
    while (!self->has_command && !self->thread.is_stopping && self->n == *n) {
        thread_sleep(&self->thread);
    }
    bool goes_on = !self->has_command && !self->thread.is_stopping;
    *n = self->n;
    thread_unlock(&self->thread);
    return goes_on;
}

/* Reports each second of a note, and the loudness of a sentence five times a second. */
static void wait_for_end(struct microphone *self, enum note_command command, int64_t id)
{
    size_t step = command == NOTE_LISTEN ? OPUS_RATE_HZ / 5 : OPUS_RATE_HZ;
    for (size_t n = 0, told = 0; n < SAMPLES_MOST && wait_for_samples(self, &n); told = n / step) {
        loudness_measure(&self->loudness, self->samples, n);
        if (command == NOTE_LISTEN ? loudness_ends_sentence(&self->loudness)
                                   : loudness_ends_note(&self->loudness)) {
            return;
        }
        if (n / step != told) {
            tell(self, id, NOTE_RECORDING, (int)(n / OPUS_RATE_HZ), NULL);
        }
    }
}

static void ask_for_words(struct microphone *self, enum note_command command, int64_t id)
{
    thread_lock(&self->thread);
    struct recogniser_job job = {id, self->lang,
                                 command == NOTE_LISTEN ? LISTEN_ANSWER_MS : DRAFT_LIMIT_MS};
    thread_unlock(&self->thread);
    if (loudness_is_even(&self->loudness)) {
        tell(self, id, NOTE_HEARD, 0, NULL);
    } else {
        recogniser_submit(self->calls.recogniser, job, self->samples, self->n);
    }
}

static void hand_on(struct microphone *self, enum note_command command, int64_t id)
{
    char why[WHY_SIZE];
    struct buf ogg = {0};
    int seconds = (int)((self->n + OPUS_RATE_HZ / 2) / OPUS_RATE_HZ);
    loudness_measure(&self->loudness, self->samples, self->n);
    if (loudness_is_dead(&self->loudness)) {
        LOG_WARN("the microphone gave no signal for %d s; check that it is not muted", seconds);
        wipe(self);
        tell(self, id, NOTE_SILENT, seconds, NULL);
        return;
    }
    if (opus_put_ogg(self->samples, self->n, &ogg, why, sizeof why) == OK) {
        tell(self, id, NOTE_READY, seconds > 0 ? seconds : 1, &ogg);
        keys_wipe(ogg.data, ogg.len);
        ask_for_words(self, command, id);
    } else {
        LOG_ERR("%s", why);
        wipe(self);
        tell(self, id, NOTE_FAILED, 0, NULL);
    }
    buf_fini(&ogg);
}

/* A technician needs the levels of the other inputs most when the chosen one does not open. */
static void report_other_inputs(struct microphone *self, int64_t id)
{
    bool goes_on = true;
    for (int seconds = 0; goes_on && seconds <= NOTE_MOST_S; seconds++) {
        tell(self, id, NOTE_RECORDING, seconds, NULL);
        thread_lock(&self->thread);
        if (!self->has_command && !self->thread.is_stopping) {
            (void)thread_sleep_ms(&self->thread, 1000);
        }
        goes_on = !self->has_command && !self->thread.is_stopping;
        thread_unlock(&self->thread);
    }
    close_device(self, 0);
}

static void record(struct microphone *self, enum note_command command, int64_t id)
{
    wipe(self);
    self->samples = xalloc(SAMPLES_MOST * sizeof *self->samples);
    SDL_AudioDeviceID device = open_device(self, command);
    if (device == 0) {
        wipe(self);
        if (self->meters) {
            report_other_inputs(self, id);
        }
        tell(self, id, NOTE_FAILED, 0, NULL);
        return;
    }
    tell(self, id, NOTE_RECORDING, 0, NULL);
    SDL_PauseAudioDevice(device, 0);
    wait_for_end(self, command, id);
    if (self->meters) {
        tell(self, id, NOTE_RECORDING, 0, NULL); /* the final levels */
    }
    close_device(self, device);
    thread_lock(&self->thread);
    bool is_stopped = self->has_command && self->command == NOTE_STOP;
    bool is_wanted = !self->thread.is_stopping && (is_stopped || !self->has_command);
    self->has_command = self->has_command && !is_stopped;
    thread_unlock(&self->thread);
    if (is_wanted) {
        hand_on(self, command, id);
    }
}

/* The loudspeaker is seen by the main thread from here on, so that it can be stopped. */
static void lend(struct microphone *self, struct sound *sound)
{
    thread_lock(&self->thread);
    self->sound = self->has_command || self->thread.is_stopping ? NULL : sound;
    if (sound && !self->sound) {
        sound_stop(sound);
    }
    thread_unlock(&self->thread);
}

static void play(struct microphone *self, int64_t id, int volume)
{
    char why[WHY_SIZE];
    struct sound *sound = NULL;
    pthread_mutex_lock(self->calls.audio);
    enum status status = sound_open(OPUS_RATE_HZ, sound_permille(volume), &sound, why, sizeof why);
    pthread_mutex_unlock(self->calls.audio);
    if (status == OK) {
        lend(self, sound);
        (void)sound_write(sound, self->samples, self->n);
        sound_drain(sound);
        lend(self, NULL);
        pthread_mutex_lock(self->calls.audio);
        sound_close(sound);
        pthread_mutex_unlock(self->calls.audio);
    } else {
        LOG_ERR("%s", why);
    }
    tell(self, id, NOTE_PLAYED, 0, NULL);
}

static void carry_out(struct microphone *self, enum note_command command, int64_t id, int volume)
{
    switch (command) {
    case NOTE_RECORD:
    case NOTE_LISTEN:
    case NOTE_TRY:
        record(self, command, id);
        break;
    case NOTE_STOP:
        /* The recording ended by itself just before. */
        break;
    case NOTE_PLAY:
        if (self->samples) {
            play(self, id, volume);
        }
        break;
    case NOTE_HUSH:
        break;
    case NOTE_DROP:
        wipe(self);
        break;
    }
}

static void *run(void *arg)
{
    struct microphone *self = arg;
    for (;;) {
        thread_lock(&self->thread);
        while (!self->has_command && !self->thread.is_stopping) {
            thread_sleep(&self->thread);
        }
        bool is_over = self->thread.is_stopping;
        enum note_command command = self->command;
        int64_t id = self->id;
        int volume = self->volume;
        self->has_command = false;
        thread_unlock(&self->thread);
        if (is_over) {
            break;
        }
        carry_out(self, command, id, volume);
    }
    wipe(self);
    sound_leave();
    return NULL;
}

/* ---- from the main thread ---- */

static enum status create(const struct microphone_calls *calls, struct microphone **out)
{
    struct microphone *self = xalloc(sizeof *self);
    *self = (struct microphone){.calls = *calls};
    thread_init(&self->thread);
    enum status status = thread_start(&self->thread, run, self);
    if (status != OK) {
        thread_fini(&self->thread);
        free(self);
        return status;
    }
    *out = self;
    return OK;
}

void microphone_do(struct microphone **microphone, const struct microphone_calls *calls,
                   const struct effect *effect)
{
    if (!*microphone && create(calls, microphone) != OK) {
        LOG_ERR("voice recording is unavailable: the recording thread cannot be started");
        calls->news(calls->ctx, &(struct note_news){.id = effect->arg, .kind = NOTE_FAILED});
        return;
    }
    struct microphone *self = *microphone;
    thread_lock(&self->thread);
    self->command = effect->note;
    self->id = effect->arg;
    self->volume = effect->volume;
    self->lang = effect->lang;
    self->has_command = true;
    if (self->sound) {
        sound_stop(self->sound);
    }
    thread_wake(&self->thread);
    thread_unlock(&self->thread);
}

void microphone_end(struct microphone *self)
{
    if (!self) {
        return;
    }
    thread_lock(&self->thread);
    self->thread.is_stopping = true;
    if (self->sound) {
        sound_stop(self->sound);
    }
    thread_wake(&self->thread);
    thread_unlock(&self->thread);
    thread_join(&self->thread);
    thread_fini(&self->thread);
    free(self);
}
