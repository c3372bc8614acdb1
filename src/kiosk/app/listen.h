/* The logic of the voice search 说一说 (Say it): the visitor speaks, and the screen `listen`
 * searches for the words. The recording and its words stay in memory while the way back leads
 * through that screen, so that a form can offer them as a voice note. Pure: commands go out as
 * EFFECT_NOTE, and news comes in as EVENT_NOTE. */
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
    LISTEN_OPENING, /* the microphone */
    LISTEN_RECORDING,
    LISTEN_WAITING, /* for the words */
    LISTEN_SLOW,    /* it still waits, and has told her so */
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
    int64_t until_ms; /* when the kiosk gives up waiting for the next news */
    int tries;
    bool is_announced;         /* the outcome was read aloud */
    bool was_attached;         /* to a form, where she may have deleted it since */
    bool finds_repair;         /* the station has an answer to the example of a leak */
    int levels[LISTEN_LEVELS]; /* the latest is last */
    int seconds;
    struct buf ogg;
    char words[NOTE_WORDS_SIZE];
};

bool listen_is_offered(const struct app *app);
/* Whether the microphone is open for it, so that the loudspeaker must be silent. */
bool listen_is_recording(const struct app *app);
/* Whether it records or waits for the words. */
bool listen_is_busy(const struct app *app);
/* Opens the screen if need be, and listens. Only the visitor's touch or key may lead here. */
void listen_start(struct app *app, struct effects *effects);
void listen_stop(struct app *app, struct effects *effects);

/* Whether the form in hand can take what she said as its voice note. */
bool listen_can_attach(const struct app *app);
void listen_attach(struct app *app, struct draft_answer *answer);

/* The recording whose words are awaited, for the search or for a voice note; 0 if there is none. */
int64_t listen_find_awaited(const struct app *app);
/* Call this after each event. */
void listen_follow(struct app *app, const struct event *event, struct effects *effects);
int64_t listen_deadline_ms(const struct app *app);
/* Closes the microphone, and wipes the recording and its words. */
void listen_end(struct app *app, struct effects *effects);

#endif
