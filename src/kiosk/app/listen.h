/* The logic of the voice search 说一说 (Say it): the visitor speaks, and the screen `listen`
 * searches for the words. The recording and its words stay in memory while that screen is in the
 * back history, so that a form can offer them as a voice note. The functions are pure: commands go
 * out as EFFECT_NOTE, and results come in as EVENT_NOTE. */
#ifndef KIOSK_APP_LISTEN_H
#define KIOSK_APP_LISTEN_H

#include "base/buf.h"
#include "kiosk/app/event.h"

struct app;
struct draft_answer;

/* How long the recogniser may take for a sentence. */
enum { LISTEN_ANSWER_MS = 15000 };

enum listen_state {
    LISTEN_NONE,
    LISTEN_OPENING, /* opening the microphone */
    LISTEN_RECORDING,
    LISTEN_WAITING, /* waiting for the recognised words */
    LISTEN_SLOW,    /* still waiting, and the visitor has been told so */
    LISTEN_HEARD,
    LISTEN_UNCLEAR, /* there was sound, but no words */
    LISTEN_SILENT,
    LISTEN_UNANSWERED,
    LISTEN_NO_MICROPHONE,
};

enum { LISTEN_LEVELS = 15 };

struct listening {
    enum listen_state state;
    int64_t id;
    int64_t until_ms; /* when the kiosk gives up waiting for the microphone or the recogniser */
    int tries;
    bool is_announced; /* the outcome was read aloud */
    /* the recording was attached to a form as a voice note, where the visitor may have deleted it
     * since */
    bool was_attached;
    /* whether searching this station for the example phrase, a water leak, finds anything */
    bool finds_repair;
    int levels[LISTEN_LEVELS]; /* recent loudness levels, the latest last */
    int seconds;
    struct buf ogg;
    char words[NOTE_WORDS_SIZE];
};

bool listen_is_offered(const struct app *app);
/* Whether the microphone is open for the voice search, so that the loudspeaker must be silent. */
bool listen_is_recording(const struct app *app);
/* Whether the voice search is recording or waiting for the words. */
bool listen_is_busy(const struct app *app);
/* Opens the voice search screen if necessary, and starts recording. Call it only in response to the
 * visitor's touch or key. */
void listen_start(struct app *app, struct effects *effects);
void listen_stop(struct app *app, struct effects *effects);

/* Whether the current form can take the visitor's recording as its voice note. */
bool listen_can_attach(const struct app *app);
void listen_attach(struct app *app, struct draft_answer *answer);

/* Returns the id of the recording whose transcription is awaited, for the voice search or for a
 * voice note, or 0 if there is none. */
int64_t listen_find_awaited(const struct app *app);
/* Advances the voice search. Call it after each event. */
void listen_follow(struct app *app, const struct event *event, struct effects *effects);
int64_t listen_deadline_ms(const struct app *app);
/* Closes the microphone, and wipes the recording and its words. */
void listen_end(struct app *app, struct effects *effects);

#endif
