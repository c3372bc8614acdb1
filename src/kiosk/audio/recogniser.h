/* The thread that talks to the speech recognition server of --recogniser. It sends recordings to be
 * transcribed, and checks in between that the server answers. It logs no words and writes no file.
 * All functions accept NULL for a kiosk without a recogniser, and may be called on any thread. */
#ifndef KIOSK_AUDIO_RECOGNISER_H
#define KIOSK_AUDIO_RECOGNISER_H

#include "kiosk/app/event.h"

struct recogniser;

enum recogniser_health {
    RECOGNISER_ABSENT, /* there is no recogniser, or it may still be loading its model */
    RECOGNISER_READY,
    RECOGNISER_FAILING, /* it answers checks, but has failed several recordings in a row */
    RECOGNISER_DOWN,
};

/* The callbacks, which run on the recogniser's thread. */
struct recogniser_calls {
    void *ctx;
    /* reports NOTE_HEARD or NOTE_UNANSWERED */
    void (*news)(void *ctx, const struct note_news *news);
    void (*health_changed)(void *ctx);
};

struct recogniser_job {
    int64_t id;
    enum lang lang;
    int64_t limit_ms;
};

/* Starts the thread. Returns NULL if `uri` is NULL, or after logging a failure. */
struct recogniser *recogniser_start(const char *uri, const struct recogniser_calls *calls);
enum recogniser_health recogniser_get_health(struct recogniser *self);
/* Sets the only recording that is to be transcribed. Work on any other stops without a callback. */
void recogniser_want(struct recogniser *self, int64_t id);
/* Queues a recording for transcription. The samples are copied. */
void recogniser_submit(struct recogniser *self, struct recogniser_job job, const int16_t *samples,
                       size_t n);
void recogniser_end(struct recogniser *self);

#endif
