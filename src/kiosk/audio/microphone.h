/* The microphone and its thread, made by the first EFFECT_NOTE. The device is open only while
 * something is recorded, the loudspeaker only while it is heard again. Samples are in memory from
 * NOTE_RECORD until NOTE_DROP, wiped then and never written anywhere; what is handed on is an Ogg
 * file (lib/speech/opus.h). Main thread only, but for the calls. SDL is used here, in shell and in
 * render only. */
#ifndef KIOSK_AUDIO_MICROPHONE_H
#define KIOSK_AUDIO_MICROPHONE_H

#include <stdbool.h>

#include <pthread.h>

#include "kiosk/app/event.h"
#include "kiosk/audio/recogniser.h"

struct microphone;

struct microphone_calls {
    void *ctx;
    /* On the microphone's threads; must only pass on what it is given. */
    void (*news)(void *ctx, const struct note_news *news);
    /* Held by whoever starts or ends the audio system. */
    pthread_mutex_t *audio;
    struct recogniser *recogniser; /* gets a copy of the samples; may be NULL */
    const char *input;             /* a part of its name; NULL: the system's default */
};

/* Whether the station is said to have a microphone and this machine seems to; says on the log what
 * is missing. Opens nothing. catalogue may be NULL. */
bool microphone_is_possible(const struct catalogue *catalogue, const char *station);
/* The same without the log, for a microphone that may have been plugged in since. */
bool microphone_has_come(const struct catalogue *catalogue, const char *station);
/* EFFECT_NOTE. *microphone is NULL before the first one. */
void microphone_do(struct microphone **microphone, const struct microphone_calls *calls,
                   const struct effect *effect);
/* Ends what is going on, wipes, waits; takes NULL. */
void microphone_end(struct microphone *microphone);

#endif
