/* A voice that the station has plugged in for one language (--voice). Its thread makes clips of the
 * fixed texts, and then sleeps. Other texts are spoken when they are needed, and are never stored.
 *
 * One bad result may be the fault of the text. The command therefore counts as failed only if it
 * cannot say a test sentence either. It is not used again until it can. */
#ifndef KIOSK_AUDIO_STATION_VOICE_H
#define KIOSK_AUDIO_STATION_VOICE_H

#include "base/env.h"
#include "base/lang.h"
#include "kiosk/precompute/voice_clips.h"

struct station_voice;

/* The settings of a station's external speech command. The command, the environment and ctx must
 * outlive the voice. */
struct station_voice_setup {
    const char *command;
    enum lang lang;
    const char *folder; /* the folder for the cached sound clips */
    /* the folder's size limit, and the disk space that must stay free */
    int64_t most_bytes, spare_bytes;
    const struct env *env;
    /* Called on the voice's thread when station_voice_has_failed has changed. */
    void (*changed)(void *ctx);
    void *ctx;
};

void station_voice_create(const struct station_voice_setup *setup, struct station_voice **out);
/* Takes ownership of the kiosk's fixed texts, whose speech is synthesised and cached in advance.
 * They replace the texts loaded earlier. Main thread only. */
void station_voice_load(struct station_voice *voice, struct speak_texts *texts);
/* Ends a running command and waits for the thread. NULL is ignored. */
void station_voice_destroy(struct station_voice *voice);

/* ---- from any thread ---- */

/* Returns the samples of a spoken text in the arena, or NULL if the built-in voice must say it. If
 * is_wanted is NULL, only a cached clip is used. Otherwise this waits up to three seconds for the
 * command, as long as is_wanted(ctx) is true. */
const int16_t *station_voice_say(struct station_voice *voice, const char *text,
                                 bool (*is_wanted)(void *ctx), void *ctx, struct arena *arena,
                                 size_t *n);
/* Call this when a visit is over, so that a command that was slow or has failed gets another
 * chance. */
void station_voice_rest(struct station_voice *voice);
bool station_voice_has_failed(struct station_voice *voice);
/* Whether the voice's thread has nothing to do for now. */
bool station_voice_is_idle(struct station_voice *voice);

#endif
